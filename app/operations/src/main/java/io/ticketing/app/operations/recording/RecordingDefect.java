package io.ticketing.app.operations.recording;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.problem.Problem;
import java.time.Duration;

/** A defect in a recording that does not prevent the recording from being read. */
public sealed interface RecordingDefect {
    /**
     * The recording is cut off after this many seconds, and ends in bytes that are not a complete block. Its original
     * length is unknown.
     */
    record TruncatedEnd(long seconds, long bytes) implements RecordingDefect {}

    /** These bytes in the middle of the file are damaged and are skipped. */
    record Damaged(long fromByte, long bytes) implements RecordingDefect {}

    /** The recorder's wall clock jumped by this many seconds. Times are shown as if it had not jumped. */
    record ClockJumped(long seconds) implements RecordingDefect {}

    /** Returns a message that describes this defect, for the command line. */
    default Problem problem() {
        return switch (this) {
            case TruncatedEnd end ->
                AppProblem.of("flaw.truncated", Formats.duration(Duration.ofSeconds(end.seconds)), end.bytes);
            case Damaged damaged -> AppProblem.of("flaw.damaged", damaged.bytes, damaged.fromByte);
            case ClockJumped jumped -> AppProblem.of("flaw.jump", Formats.offset(Duration.ofSeconds(jumped.seconds)));
        };
    }
}
