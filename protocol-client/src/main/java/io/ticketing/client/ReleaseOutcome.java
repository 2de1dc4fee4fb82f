package io.ticketing.client;

import io.ticketing.problem.Problem;
import io.ticketing.problem.ProblemSentences;
import io.ticketing.protocol.HostPort;

/**
 * The result of a release request. Expected failures are values too, so a future of this type never completes
 * exceptionally.
 */
public sealed interface ReleaseOutcome {
    /**
     * Has one constant for each record that implements this interface, so that the compiler can check a switch for
     * completeness on Java 17.
     */
    enum Type {
        RELEASED,
        NOT_CURRENT,
        OTHER_KEY_SET,
        MOVED,
        REFUSED,
        UNKNOWN
    }

    /** Returns the constant that identifies this record in a switch. */
    Type type();

    /**
     * Returns whether it is known that no grant of exactly the request's keys has its token. Otherwise the keys may
     * stay locked until the lease ends, unless the release is repeated.
     */
    default boolean showsGrantHasEnded() {
        return switch (type()) {
            case RELEASED, NOT_CURRENT, OTHER_KEY_SET -> true;
            // With this code, it is unknown only whether an earlier attempt or something else has ended the grant.
            case UNKNOWN -> ((Unknown) this).problem().code().equals("lost.release");
            case MOVED, REFUSED -> false;
        };
    }

    /** The lock was released. The key went to its first waiter, or is now free. */
    record Released() implements ReleaseOutcome {
        @Override
        public Type type() {
            return Type.RELEASED;
        }
    }

    /**
     * The key is free or is held with another token, so nothing changed. The caller no longer held the lock, and a
     * retry cannot help.
     */
    record NotCurrent() implements ReleaseOutcome {
        @Override
        public Type type() {
            return Type.NOT_CURRENT;
        }
    }

    /**
     * The token belongs to a different set of keys, so nothing changed. Release exactly the keys that were granted.
     * This occurs only on wire protocol 0.4.
     */
    record OtherKeySet() implements ReleaseOutcome {
        @Override
        public Type type() {
            return Type.OTHER_KEY_SET;
        }
    }

    /**
     * The node is not the leader, and none of the client's addresses has led to the leader, or retries are off.
     * Nothing was released, so it is safe to retry with a client that has the leader's address.
     */
    record Moved(HostPort leader) implements ReleaseOutcome {
        @Override
        public Type type() {
            return Type.MOVED;
        }
    }

    /** The request was never sent, or the server declined it. Nothing was released, so a retry is safe. */
    record Refused(Refusal refusal) implements ReleaseOutcome {
        @Override
        public Type type() {
            return Type.REFUSED;
        }
    }

    /**
     * The request was sent, but its result is unknown, usually because the reply was lost. The lock may have been
     * released. A retry is safe, because a release never affects a grant with another token.
     */
    record Unknown(String what) implements ReleaseOutcome {
        /** Creates an instance from an error, and stores the English message of that error. */
        public Unknown(Problem problem) {
            this(ProblemSentences.sentenceOf(problem));
        }

        /** Returns the reason as an error code with message arguments, which can be formatted in English or German. */
        public Problem problem() {
            return ProblemSentences.problemOf(what);
        }

        @Override
        public Type type() {
            return Type.UNKNOWN;
        }
    }
}
