package io.ticketing.app.replay;

import io.ticketing.app.recording.Flaw;
import io.ticketing.app.recording.Recording;
import io.ticketing.protocol.HostPort;
import java.nio.file.Path;
import java.util.List;

/**
 * What a recording says of itself. Instants are of its own clock.
 *
 * @param nodes that were looked at, by their observer addresses
 * @param startWallMillis the wall clock's time at {@code startNanos}
 */
public record RecordingFacts(
        Path file, List<HostPort> nodes, long startNanos, long endNanos, long startWallMillis, List<Flaw> flaws) {
    private static final long NANOS_PER_MILLI = 1_000_000L;

    static RecordingFacts of(Recording recording) {
        return new RecordingFacts(
                recording.path(),
                recording.nodes(),
                recording.startNanos(),
                recording.endNanos(),
                recording.startWallMillis(),
                recording.flaws());
    }

    /** From its beginning to its end. */
    public long lengthNanos() {
        return endNanos - startNanos;
    }

    /** What the recorder's wall clock showed at an instant, had it not been set meanwhile. */
    public long wallMillis(long nanos) {
        return startWallMillis + (nanos - startNanos) / NANOS_PER_MILLI;
    }
}
