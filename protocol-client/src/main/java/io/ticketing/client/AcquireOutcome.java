package io.ticketing.client;

import io.ticketing.problem.Problem;
import io.ticketing.problem.ProblemSentences;
import io.ticketing.protocol.HostPort;

/** How an acquire ended. Expected endings are values; a future of one never fails. */
public sealed interface AcquireOutcome {
    /** One for each record, for a switch that the compiler checks on Java 17. */
    enum Type {
        GRANTED,
        TIMED_OUT,
        BUSY,
        MOVED,
        REFUSED,
        UNKNOWN
    }

    /** Which of the records this is. */
    Type type();

    /**
     * The lock is held from now on, for the lease asked for.
     *
     * @param fencingToken unsigned, never 0, higher than every earlier one of the server
     */
    record Granted(long fencingToken) implements AcquireOutcome {
        @Override
        public Type type() {
            return Type.GRANTED;
        }
    }

    /** The wait ended, or was 0 and the key is held. */
    record TimedOut() implements AcquireOutcome {
        @Override
        public Type type() {
            return Type.TIMED_OUT;
        }
    }

    /** A queue or the server is at its limit. */
    record Busy() implements AcquireOutcome {
        @Override
        public Type type() {
            return Type.BUSY;
        }
    }

    /** The node that was asked is not the leader, and its leader is not among the client's addresses. */
    record Moved(HostPort leader) implements AcquireOutcome {
        @Override
        public Type type() {
            return Type.MOVED;
        }
    }

    /** Nothing was acquired: the request was never sent, or the server declined it. */
    record Refused(Refusal refusal) implements AcquireOutcome {
        @Override
        public Type type() {
            return Type.REFUSED;
        }
    }

    /** The request was sent and no reply came: the lock may be held until its lease ends. */
    record Unknown(String what) implements AcquireOutcome {
        /** With the problem in English. */
        public Unknown(Problem problem) {
            this(ProblemSentences.sentenceOf(problem));
        }

        /** With its code and parts, to be said in any language. */
        public Problem problem() {
            return ProblemSentences.problemOf(what);
        }

        @Override
        public Type type() {
            return Type.UNKNOWN;
        }
    }
}
