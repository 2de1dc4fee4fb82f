package io.ticketing.client;

import io.ticketing.problem.Problem;
import io.ticketing.problem.ProblemSentences;
import io.ticketing.protocol.HostPort;

/**
 * The result of an acquire request. Expected failures are values too, so a future of this type never completes
 * exceptionally.
 */
public sealed interface AcquireOutcome {
    /**
     * Has one constant for each record that implements this interface, so that the compiler can check a switch for
     * completeness on Java 17.
     */
    enum Type {
        GRANTED,
        TIMED_OUT,
        BUSY,
        MOVED,
        REFUSED,
        UNKNOWN
    }

    /** Returns the constant that identifies this record in a switch. */
    Type type();

    /**
     * The lock was granted for the requested lease.
     *
     * @param fencingToken an unsigned number that is never 0 and is higher than every token that the server granted
     *     before
     */
    record Granted(long fencingToken) implements AcquireOutcome {
        @Override
        public Type type() {
            return Type.GRANTED;
        }
    }

    /**
     * The wait ended without a grant, or the wait was 0 and the key is held. Nothing was acquired, so a retry is safe.
     */
    record TimedOut() implements AcquireOutcome {
        @Override
        public Type type() {
            return Type.TIMED_OUT;
        }
    }

    /** The key's queue or the server is full. Nothing was acquired, so it is safe to retry later. */
    record Busy() implements AcquireOutcome {
        @Override
        public Type type() {
            return Type.BUSY;
        }
    }

    /**
     * The node is not the leader, and none of the client's addresses has led to the leader, or retries are off.
     * Nothing was acquired, so it is safe to retry with a client that has the leader's address.
     */
    record Moved(HostPort leader) implements AcquireOutcome {
        @Override
        public Type type() {
            return Type.MOVED;
        }
    }

    /**
     * The request was never sent, or the server declined it. Nothing was acquired, so a retry is safe. The refusal's
     * reason shows whether a retry can help.
     */
    record Refused(Refusal refusal) implements AcquireOutcome {
        @Override
        public Type type() {
            return Type.REFUSED;
        }
    }

    /**
     * The request was sent, but its result is unknown, usually because the reply was lost. The server may have granted
     * the lock, and the key then stays held until the lease ends. Do not start the protected work. A retry is safe, but
     * may have to wait for that lease.
     */
    record Unknown(String what) implements AcquireOutcome {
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
