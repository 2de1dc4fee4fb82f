package io.ticketing.app.operations.recording;

import io.ticketing.problem.Problem;
import java.nio.file.Path;
import java.util.Optional;

/** The status of the console's recording. All implementations are immutable. */
public sealed interface RecordingStatus {
    /** No recording has been started yet. */
    record Off() implements RecordingStatus {}

    /**
     * A recording is in progress.
     *
     * @param sinceNanos the local monotonic instant at which it started
     * @param bytes the current size on disk
     * @param limitBytes the size limit for the current file and the rotated older file together
     * @param missedEvents the number of events that were dropped while the disk could not be written
     * @param problem why writing currently fails, or empty; new signals are buffered in the meantime
     * @param loss what happened if the file was deleted, moved or emptied during the recording
     */
    record Running(
            Path file,
            long sinceNanos,
            long bytes,
            long limitBytes,
            long missedEvents,
            Optional<Problem> problem,
            Optional<Problem> loss)
            implements RecordingStatus {}

    /**
     * The recording has ended, and the file can be read.
     *
     * @param problem why the last seconds of the recording are missing, or empty
     * @param loss what happened if the file was deleted, moved or emptied during the recording
     */
    record Ended(
            Path file, long lengthNanos, long bytes, Reason reason, Optional<Problem> problem, Optional<Problem> loss)
            implements RecordingStatus {}

    /** The reason why a recording ended. */
    sealed interface Reason {
        /** The recording was stopped by the user or by an error. */
        record Stopped() implements Reason {}

        /** The console has connected to another server. */
        record OtherServer() implements Reason {}

        /**
         * A copy of all keys takes so much of the recording's size limit that too little is left for changes.
         *
         * @param neededBytes a limit that would be sufficient
         */
        record SmallLimit(long neededBytes) implements Reason {}
    }

    /** The recording could not start because the file already exists. */
    record FileAlreadyExists(Path file) implements RecordingStatus {}

    /** The recording could not start because the console is not connected. */
    record NotConnected() implements RecordingStatus {}

    /** The recording could not start because the file could not be written. */
    record Failed(Path file, Problem cause) implements RecordingStatus {}
}
