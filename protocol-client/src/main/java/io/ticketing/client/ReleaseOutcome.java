package io.ticketing.client;

import io.ticketing.problem.Problem;
import io.ticketing.problem.ProblemSentences;
import io.ticketing.protocol.HostPort;

/** How a release ended. Expected endings are values; a future of one never fails. */
public sealed interface ReleaseOutcome {
    /** One for each record, for a switch that the compiler checks on Java 17. */
    enum Type {
        RELEASED,
        NOT_CURRENT,
        OTHER_KEY_SET,
        MOVED,
        REFUSED,
        UNKNOWN
    }

    /** Which of the records this is. */
    Type type();

    /** The token was current; the key went to its head waiter or is gone. */
    record Released() implements ReleaseOutcome {
        @Override
        public Type type() {
            return Type.RELEASED;
        }
    }

    /** The key is not held, or with another token; nothing was changed. */
    record NotCurrent() implements ReleaseOutcome {
        @Override
        public Type type() {
            return Type.NOT_CURRENT;
        }
    }

    /** The token belongs to another set of keys; nothing was changed. Wire 0.4 only. */
    record OtherKeySet() implements ReleaseOutcome {
        @Override
        public Type type() {
            return Type.OTHER_KEY_SET;
        }
    }

    /** The node that was asked is not the leader, and its leader is not among the client's addresses. */
    record Moved(HostPort leader) implements ReleaseOutcome {
        @Override
        public Type type() {
            return Type.MOVED;
        }
    }

    /** Nothing was released: the request was never sent, or the server declined it. */
    record Refused(Refusal refusal) implements ReleaseOutcome {
        @Override
        public Type type() {
            return Type.REFUSED;
        }
    }

    /** The request was sent and no reply came: it may have been released. */
    record Unknown(String what) implements ReleaseOutcome {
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
