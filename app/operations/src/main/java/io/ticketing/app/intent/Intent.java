package io.ticketing.app.intent;

import io.ticketing.app.state.Target;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.KeyText;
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
     * Release a key with this token.
     *
     * @param key the one that the operator acts on
     * @param keys all that the grant covers, since a set is released whole
     */
    record Release(Key key, KeySet keys, long fencingToken) implements Request {
        /** A key that is no part of a set. */
        public Release(Key key, long fencingToken) {
            this(key, KeySet.of(key), fencingToken);
        }
    }

    /**
     * Release a key that somebody else holds, if it is still held with the token that was seen.
     *
     * @param key the one that the operator acts on
     * @param keys all that the grant covers, since a set is released whole
     * @param seenToken what the operator saw; never a newer one
     * @param reason as the operator gave it; may be empty
     * @param typedKey the key's name as the operator typed it, which production asks for; empty where nothing was asked
     */
    record ForceRelease(Key key, KeySet keys, long seenToken, String reason, String typedKey) implements Request {

        /** Whether the name that was typed is the key's, as it is or as it is shown. */
        public boolean isConfirmed() {
            return isNameOf(key, typedKey);
        }

        /** Whether this text is the name of the key, as it is or as it is shown. */
        public static boolean isNameOf(Key key, String typed) {
            return typed.equals(key.text()) || typed.equals(KeyText.escaped(key));
        }
    }

    /** Forget the requests that have ended. */
    record ClearRequests() implements Intent {}

    /** Have a follower's keys held against the leader's, or no one's; by its observer address. */
    record ShowReplica(Optional<HostPort> node) implements Intent {}

    /** The operator has seen that nodes differ. */
    record AcknowledgeDivergences() implements Intent {}
}
