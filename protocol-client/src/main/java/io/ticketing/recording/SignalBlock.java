package io.ticketing.recording;

import java.util.List;

/**
 * The entries that a recording stores together, with one checksum. {@link RecordingFormat} turns a block into bytes and back.
 *
 * @param isWhole whether the block repeats the whole state, so that a reader can start with it
 * @param firstNanos the time of the first entry, by the recorder's monotonic clock
 * @param lastNanos the time of the last entry, by the same clock
 * @param wallMillis the recorder's wall clock at {@code lastNanos}, in milliseconds since 1970
 */
public record SignalBlock(
        boolean isWhole, long firstNanos, long lastNanos, long wallMillis, List<SignalEntry> entries) {
    /** Creates a block from at least one entry, in the order of their times. */
    public static SignalBlock of(boolean isWhole, long wallMillis, List<SignalEntry> entries) {
        return new SignalBlock(
                isWhole,
                entries.get(0).atNanos(),
                entries.get(entries.size() - 1).atNanos(),
                wallMillis,
                List.copyOf(entries));
    }
}
