package io.ticketing.client;

import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.util.Optional;

/** Why a connection ended, or never came to be. */
sealed interface SessionEnd {
    /** One for each record, for a switch that the compiler checks on Java 17. */
    enum Type {
        LOST,
        DECLINED,
        REDIRECTED,
        PASSED_OVER,
        REJECTED
    }

    /** Which of the records this is. */
    Type type();

    /** Whether a request that was sent on it and has no reply may have been carried out all the same. */
    boolean mayHaveActed();

    /** What a request hears that did nothing and is not tried again. */
    Refusal refusal();

    /** For people. */
    default Problem problem() {
        return refusal().problem();
    }

    /** It broke. */
    record Lost(Problem problem) implements SessionEnd {
        @Override
        public boolean mayHaveActed() {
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

    /** The node says that it does not serve at the moment. */
    record Declined(Refusal refusal, boolean mayHaveActed) implements SessionEnd {
        @Override
        public Type type() {
            return Type.DECLINED;
        }
    }

    /** The node says that another one is the leader; going there is no failure. */
    record Redirected(String leader, boolean mayHaveActed) implements SessionEnd {
        @Override
        public Refusal refusal() {
            return new Refusal(
                    Refusal.Reason.NO_LEADER,
                    address().isPresent()
                            ? Problem.of("leader.unlisted", leader)
                            : Problem.of("leader.noaddress", leader));
        }

        /** Where the leader is, or empty when that is no address. */
        Optional<HostPort> address() {
            try {
                return Optional.of(HostPort.parse(leader, HostPort.DEFAULT_CLIENT_PORT));
            } catch (IllegalArgumentException notAnAddress) {
                return Optional.empty();
            }
        }

        @Override
        public Type type() {
            return Type.REDIRECTED;
        }
    }

    /** The node rejects the client, but others may serve it. */
    record PassedOver(Refusal refusal) implements SessionEnd {
        @Override
        public boolean mayHaveActed() {
            return false;
        }

        @Override
        public Type type() {
            return Type.PASSED_OVER;
        }
    }

    /** Another attempt is pointless. */
    record Rejected(Refusal refusal) implements SessionEnd {
        @Override
        public boolean mayHaveActed() {
            return false;
        }

        @Override
        public Type type() {
            return Type.REJECTED;
        }
    }
}
