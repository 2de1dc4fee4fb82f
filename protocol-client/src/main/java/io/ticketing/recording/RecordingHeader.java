package io.ticketing.recording;

import java.nio.ByteBuffer;

/**
 * The header at the start of a recording file.
 *
 * @param startNanos when the recording started, by the recorder's monotonic clock
 * @param startWallMillis the same instant by the recorder's wall clock, in milliseconds since 1970
 */
public record RecordingHeader(long startNanos, long startWallMillis) {
    /** The first eight bytes of every recording: "TCKTREC" and a line feed. */
    public static final long MAGIC = 0x5443_4B54_5245_430AL;

    public static final int BYTES = 3 * Long.BYTES + 2 * Integer.BYTES;

    byte[] bytes(int version) {
        ByteBuffer bytes = ByteBuffer.allocate(BYTES)
                .putLong(MAGIC)
                .putInt(version)
                .putLong(startNanos)
                .putLong(startWallMillis);
        return bytes.putInt(Block.checksum(bytes.duplicate().flip())).array();
    }
}
