package io.ticketing.client;

import io.ticketing.problem.Problem;

/** The reason why a connection ended or could not be established. */
sealed interface SessionEnd {
    /**
     * Has one constant for each record that implements this interface, so that the compiler can check a switch for
     * completeness on Java 17.
     */
    enum Type {
        LOST,
        WITHDRAWN,
        DECLINED,
        REDIRECTED,
        PASSED_OVER,
        REJECTED
    }

    Type type();

    /** Returns whether the server may have executed a request that was sent on this connection and not answered. */
    boolean mayHaveExecuted();

    /** Returns the refusal for a request that was not executed and is not retried. */
    Refusal refusal();

    default Problem problem() {
        return refusal().problem();
    }

    /** The connection broke or could not be opened. */
    record Lost(Problem problem) implements SessionEnd {
        @Override
        public boolean mayHaveExecuted() {
            return true;
        }

        @Override
        public Refusal refusal() {
            return new Refusal(Refusal.Reason.NO_CONNECTION, problem);
        }

        @Override
        public Type type() {
            return Type.LOST;
        }
    }

    /** The client is closing, and has ended the connection with a {@link Withdrawal}. The node has not failed. */
    record Withdrawn() implements SessionEnd {
        @Override
        public boolean mayHaveExecuted() {
            return true;
        }

        @Override
        public Refusal refusal() {
            return Dispatcher.closed();
        }

        @Override
        public Type type() {
            return Type.WITHDRAWN;
        }
    }

    /** The node reported that it is inactive or knows no leader. */
    record Declined(Refusal refusal, boolean mayHaveExecuted) implements SessionEnd {
        @Override
        public Type type() {
            return Type.DECLINED;
        }
    }

    /** The node reported that another node is the leader. Following the redirect does not count as a failure. */
    record Redirected(NodeName leader, boolean mayHaveExecuted) implements SessionEnd {
        @Override
        public Refusal refusal() {
            return new Refusal(Refusal.Reason.NO_LEADER, leader.notFound());
        }

        @Override
        public Type type() {
            return Type.REDIRECTED;
        }
    }

    /** The node rejected the client, but other nodes may still accept it. */
    record PassedOver(Refusal refusal) implements SessionEnd {
        @Override
        public boolean mayHaveExecuted() {
            return false;
        }

        @Override
        public Type type() {
            return Type.PASSED_OVER;
        }
    }

    /** The client was rejected, so an immediate attempt would fail too. */
    record Rejected(Refusal refusal) implements SessionEnd {
        @Override
        public boolean mayHaveExecuted() {
            return false;
        }

        @Override
        public Type type() {
            return Type.REJECTED;
        }
    }
}
