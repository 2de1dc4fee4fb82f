package io.ticketing.app.intent;

import io.ticketing.app.release.ForceReleaseRequest;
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

/** Something that the operator wants done. An intent returns no result; its effect appears in the store's state. */
public sealed interface Intent {
    /** Connects to this target, and disconnects from the previous one. */
    record Connect(Target target) implements Intent {}

    /** Starts the embedded server, optionally with a demo load, and connects to it. */
    record StartSandbox(boolean withLoad) implements Intent {}

    /**
     * Starts a cluster of 3 or 5 nodes on this machine and connects to it. The cluster stops when the console exits.
     */
    record StartLocalCluster(int nodes) implements Intent {
        /** Starts three nodes. */
        public StartLocalCluster() {
            this(3);
        }
    }

    /** Disconnects from the current target. */
    record Disconnect() implements Intent {}

    /** Subscribes to the wait queues of these keys. */
    record WatchQueues(Set<Key> keys) implements Intent {}

    /** An intent that sends a request to the server. */
    sealed interface Request extends Intent {}

    /**
     * A request that may be sent only to the server that was shown when the operator made it. The console may have
     * connected to another server by the time the request runs.
     *
     * @param shown the server that was shown, or empty if there was none
     */
    record RequestTo(Optional<Target> shown, Request request) implements Intent {}

    /** Binds a request to the server that is shown now. Other intents are returned unchanged. */
    default Intent to(Optional<Target> shown) {
        return this instanceof Request request ? new RequestTo(shown, request) : this;
    }

    /** Acquires a key. The owner is unsigned. */
    record Acquire(Key key, int waitSeconds, int leaseSeconds, long owner) implements Request {}

    /**
     * Releases a lock that was granted to this console. Any other lock is refused, and needs a {@link ForceRelease}.
     *
     * @param key the key that the operator acts on
     * @param keys all keys of the grant, because a key set is always released as a whole
     */
    record Release(Key key, KeySet keys, long fencingToken) implements Request {
        /** Releases a single key that is not part of a key set. */
        public Release(Key key, long fencingToken) {
            this(key, KeySet.of(key), fencingToken);
        }

        /** Returns whether this console holds the key with this fencing token. */
        public boolean isOursIn(ConsoleState state) {
            return state.requests().stream()
                    .anyMatch(entry -> entry.key().equals(key)
                            && entry.status().equals(new RequestStatus.Granted(fencingToken, true)));
        }
    }

    /**
     * Releases locks that other clients hold. Each lock is released only if it is still held with the fencing token
     * that the operator saw.
     */
    record ForceRelease(ForceReleaseRequest request) implements Request {
        /** Releases a single lock. See {@link SeenLock} and {@link ForceReleaseRequest} for the parameters. */
        public ForceRelease(Key key, KeySet keys, long seenToken, String reason, String typedKey) {
            this(new ForceReleaseRequest(List.of(new SeenLock(key, keys, seenToken)), reason, typedKey));
        }
    }

    /** Removes the finished requests from the list. */
    record ClearRequests() implements Intent {}

    /**
     * Compares the keys of the follower at this observer address with the leader's keys. An empty address ends the
     * comparison.
     */
    record ShowReplica(Optional<HostPort> node) implements Intent {}

    /** Acknowledges the warning that the states of some nodes differ. */
    record AcknowledgeDivergences() implements Intent {}
}
