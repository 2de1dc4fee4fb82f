package io.ticketing.app.intent;

import io.ticketing.app.release.ReleaseOrder;
import io.ticketing.app.release.SeenLock;
import io.ticketing.app.state.ConsoleState;
import io.ticketing.app.state.RequestStatus;
import io.ticketing.app.state.Target;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What an operator wants. Its result comes back only as new state. */
public sealed interface Intent {
    /** Look at this server, instead of any other. */
    record Connect(Target target) implements Intent {}

    /** Start the embedded server with a demo load, or without, and look at it. */
    record StartSandbox(boolean withLoad) implements Intent {}

    /** Start a cluster of 3 or 5 nodes on this machine, which ends with the console, and look at it. */
    record StartLocalCluster(int nodes) implements Intent {
        /** Of three. */
        public StartLocalCluster() {
            this(3);
        }
    }

    /** Look at nothing. */
    record Disconnect() implements Intent {}

    /** Have the wait queues of these keys shown. */
    record WatchQueues(Set<Key> keys) implements Intent {}

    /** What is asked of a server. */
    sealed interface Request extends Intent {}

    /**
     * A request to the server that was shown when it was made, and to no other: another one may be connected by the time it is
     * carried out.
     *
     * @param shown empty for none
     */
    record RequestTo(Optional<Target> shown, Request request) implements Intent {}

    /** The same, for the server that is shown now, if it is asked of a server. */
    default Intent to(Optional<Target> shown) {
        return this instanceof Request request ? new RequestTo(shown, request) : this;
    }

    /** Acquire a key; the owner is unsigned. */
    record Acquire(Key key, int waitSeconds, int leaseSeconds, long owner) implements Request {}

    /**
     * Release a lock that was granted to this console. Any other lock is refused, and needs a {@link ForceRelease}.
     *
     * @param key the one that the operator acts on
     * @param keys all that the grant covers, since a set is released whole
     */
    record Release(Key key, KeySet keys, long fencingToken) implements Request {
        /** A key that is no part of a set. */
        public Release(Key key, long fencingToken) {
            this(key, KeySet.of(key), fencingToken);
        }

        /** Whether this console holds the key with this token. */
        public boolean isOursIn(ConsoleState state) {
            return state.requests().stream()
                    .anyMatch(entry -> entry.key().equals(key)
                            && entry.status().equals(new RequestStatus.Granted(fencingToken, true)));
        }
    }

    /** Release locks that somebody else holds, each only if it is still held with the token that was seen. */
    record ForceRelease(ReleaseOrder order) implements Request {
        /** Of one lock; {@link SeenLock} and {@link ReleaseOrder} explain the values. */
        public ForceRelease(Key key, KeySet keys, long seenToken, String reason, String typedKey) {
            this(new ReleaseOrder(List.of(new SeenLock(key, keys, seenToken)), reason, typedKey));
        }
    }

    /** Forget the requests that have ended. */
    record ClearRequests() implements Intent {}

    /** Have a follower's keys held against the leader's, or no one's; by its observer address. */
    record ShowReplica(Optional<HostPort> node) implements Intent {}

    /** The operator has seen that nodes differ. */
    record AcknowledgeDivergences() implements Intent {}
}
