package io.ticketing.app.operations.recording.replay;

import io.ticketing.app.operations.analysis.incidents.JournalReach;
import io.ticketing.app.operations.recording.PastJournal;
import io.ticketing.app.operations.recording.Recording;
import io.ticketing.app.operations.recording.RecordingDefect;
import io.ticketing.protocol.HostPort;
import java.nio.file.Path;
import java.util.List;

/**
 * The metadata of a recording. Instants use the recording's clock.
 *
 * @param nodes the observer addresses of the recorded nodes
 * @param startWallMillis the wall-clock time at {@code startNanos}
 * @param hasOnlyEvents see {@link Recording#hasOnlyEvents}
 */
public record RecordingMetadata(
        Path file,
        List<HostPort> nodes,
        long startNanos,
        long endNanos,
        long startWallMillis,
        List<RecordingDefect> defects,
        boolean hasOnlyEvents) {
    private static final long NANOS_PER_MILLI = 1_000_000L;

    static RecordingMetadata of(Recording recording) {
        return new RecordingMetadata(
                recording.path(),
                recording.nodes(),
                recording.startNanos(),
                recording.endNanos(),
                recording.startWallMillis(),
                recording.defects(),
                recording.hasOnlyEvents());
    }

    public long lengthNanos() {
        return endNanos - startNanos;
    }

    /** Converts an instant to the recorder's wall-clock time, ignoring any jumps of that clock during the recording. */
    public long wallMillis(long nanos) {
        return startWallMillis + (nanos - startNanos) / NANOS_PER_MILLI;
    }

    /** Returns how far back the journal in the file reaches. */
    public JournalReach journalReach() {
        long sinceNanos = startNanos - PastJournal.BEFORE_NANOS;
        return new JournalReach(sinceNanos, sinceNanos);
    }
}
