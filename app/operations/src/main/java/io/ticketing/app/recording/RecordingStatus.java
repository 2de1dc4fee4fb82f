package io.ticketing.app.recording;

import io.ticketing.problem.Problem;
import java.nio.file.Path;
import java.util.Optional;

/** How the recording of what the console sees stands. Immutable. */
public sealed interface RecordingStatus {
    /** Nothing was recorded yet. */
    record Off() implements RecordingStatus {}

    /**
     * It goes on.
     *
     * @param sinceNanos local monotonic instant
     * @param bytes on the disk
     * @param limitBytes of both files together
     * @param missedEvents that could not be kept while the disk took none
     * @param problem why the disk takes nothing at the moment, or empty; what comes is kept meanwhile
     */
    record Running(
            Path file, long sinceNanos, long bytes, long limitBytes, long missedEvents, Optional<Problem> problem)
            implements RecordingStatus {}

    /**
     * It has ended, and the file can be read.
     *
     * @param problem why its last seconds are missing, or empty
     */
    record Ended(Path file, long lengthNanos, long bytes, Reason reason, Optional<Problem> problem)
            implements RecordingStatus {}

    /** Why it ended. */
    sealed interface Reason {
        /** It was stopped. */
        record Stopped() implements Reason {}

        /** The console looks at another server. */
        record OtherServer() implements Reason {}

        /**
         * All keys together leave too little room for what happens.
         *
         * @param neededBytes a limit with room enough
         */
        record SmallLimit(long neededBytes) implements Reason {}
    }

    /** It could not begin, since the file is there already. */
    record Taken(Path file) implements RecordingStatus {}

    /** It could not begin, since nothing is looked at. */
    record NotConnected() implements RecordingStatus {}

    /** It could not begin. */
    record Failed(Path file, Problem cause) implements RecordingStatus {}
}
