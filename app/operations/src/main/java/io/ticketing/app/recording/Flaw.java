package io.ticketing.app.recording;

import io.ticketing.app.words.AppProblem;
import io.ticketing.problem.Problem;

/** What is wrong with a recording that can be read all the same. */
public sealed interface Flaw {
    /** It breaks off after so many seconds, in bytes that are no whole block. Nothing tells how long it was. */
    record Cut(long seconds, long bytes) implements Flaw {}

    /** These bytes in its middle are left out. */
    record Damaged(long fromByte, long bytes) implements Flaw {}

    /** The wall clock of the recorder was set; times go on as if it had not been. */
    record ClockSet(long seconds) implements Flaw {}

    /** In English, for the command line. */
    default Problem problem() {
        return switch (this) {
            case Cut cut -> AppProblem.of("flaw.cut", cut.seconds, cut.bytes);
            case Damaged damaged -> AppProblem.of("flaw.damaged", damaged.bytes, damaged.fromByte);
            case ClockSet set -> AppProblem.of("flaw.clock", set.seconds);
        };
    }
}
