package io.ticketing.app.operations.action;

import io.ticketing.app.operations.action.release.ForceReleaseRequest;
import io.ticketing.app.operations.action.release.SeenLock;
import io.ticketing.app.operations.analysis.incidents.IncidentNote;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.WireVersion;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A command from the operator to the console, such as to connect or to release a lock. A command returns no result; its
 * effect appears in the console's state. Only a note has an answer, because its form must keep a text that was refused.
 */
public sealed interface Intent {
    /** Connects to this server or cluster, and disconnects from the previous one. */
    record Connect(Target target) implements Intent {}

    /** Starts the embedded server, optionally with a demo load, and connects to it. */
    record StartSandbox(boolean withLoad) implements Intent {}

    /**
     * Starts a cluster of 3 or 5 nodes on this machine and connects to it. The cluster stops when the console exits.
     * A cluster that an equal intent has started is used again.
     *
     * @param nodeFlags further arguments for each node
     * @param edition a number that has not been used before makes sure that the cluster is new, and so has no locks
     */
    record StartLocalCluster(int nodes, WireVersion wire, List<String> nodeFlags, long edition) implements Intent {
        /** Starts nodes with the default settings. */
        public StartLocalCluster(int nodes, WireVersion wire) {
            this(nodes, wire, List.of(), 0);
        }

        /** Starts nodes for wire 0.3, whose clients need not know the cluster's fingerprint. */
        public StartLocalCluster(int nodes) {
            this(nodes, WireVersion.V0_3);
        }

        /** Starts three nodes. */
        public StartLocalCluster() {
            this(3);
        }
    }

    /** Disconnects from the current server or cluster. */
    record Disconnect() implements Intent {}

    /** Goes on with the server that has taken the place of the chosen one. The locks at the earlier one are left behind. */
    record UseOtherServer() implements Intent {}

    /** Applies the marks that are saved for the current server now. The connections, waits and locks stay. */
    record ApplySavedMarks() implements Intent {}

    /** Subscribes to the wait queues of these keys. */
    record WatchQueues(Set<Key> keys) implements Intent {}

    /** An operator's command that sends a lock request to the server. */
    sealed interface Request extends Intent {}

    /**
     * A request that may be sent only to the server that was shown when the operator made it. The console may have
     * connected to another server by the time the request runs.
     *
     * @param shown the server that was shown, or empty if there was none
     */
    record RequestTo(Optional<Target> shown, Request request) implements Intent {}

    /**
     * Binds a lock request to the server that is shown now, so that it cannot be sent to another server. Commands that
     * send no request are returned unchanged.
     */
    default Intent to(Optional<Target> shown) {
        return this instanceof Request request ? new RequestTo(shown, request) : this;
    }

    /**
     * Acquires a key.
     *
     * @param owner an unsigned number, which the operator has typed or the console has generated
     * @param node the only node to ask, once; empty to find the leader and to try again after a fault
     */
    record Acquire(
            Key key, int waitSeconds, int leaseSeconds, long owner, boolean isOwnerTyped, Optional<HostPort> node)
            implements Request {
        public Acquire(Key key, int waitSeconds, int leaseSeconds, long owner, boolean isOwnerTyped) {
            this(key, waitSeconds, leaseSeconds, owner, isOwnerTyped, Optional.empty());
        }
    }

    /** Replaces the lock of the acquire with this id by one with a new lease and a new token, unless somebody waits. */
    record Keep(long requestId, int leaseSeconds, long owner) implements Request {}

    /** Takes note that the lock of the acquire with this id is lost. */
    record DismissLoss(long requestId) implements Intent {}

    /** Takes the acquire with this id out of its queue. If the key has been granted meanwhile, it is released. */
    record CancelAcquire(long requestId) implements Intent {}

    /**
     * Sends a plain release. It is refused if it could {@linkplain ReleaseRisk end another client's lock}; that needs a {@link ForceRelease}.
     *
     * @param key the key that the operator acts on
     * @param keys all keys of the grant, because keys that were acquired together are always released together
     * @param node the only node to ask, once; empty to find the leader and to try again after a fault
     */
    record Release(Key key, KeySet keys, long fencingToken, Optional<HostPort> node) implements Request {
        /** Releases a key that was acquired alone, not together with other keys. */
        public Release(Key key, long fencingToken) {
            this(key, KeySet.of(key), fencingToken, Optional.empty());
        }

        public Release(SeenLock lock) {
            this(lock.key(), lock.keys(), lock.fencingToken(), Optional.empty());
        }
    }

    /** Acquires a key for an actor of a demonstration, who sends the same owner each time. */
    record ActorAcquire(String actor, Key key, int waitSeconds, int leaseSeconds, long owner) implements Request {}

    /** Releases a key for an actor of a demonstration. {@link ActorTokens} says which tokens an actor may send. */
    record ActorRelease(String actor, Key key, long fencingToken) implements Request {}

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

    /**
     * Adds a note to an incident in the server's journal.
     *
     * @param shown the server whose incident it is
     * @param id names the note, so that it is stored only once if it is sent again
     * @param answer is called once, on any thread: with nothing if a node has the note, and otherwise with the reason
     */
    record AddNote(Target shown, String id, IncidentNote.About about, String text, Consumer<Optional<Problem>> answer)
            implements Intent {}

    /**
     * Compares the keys of the follower that has this observer address with the leader's keys. An empty address ends
     * the comparison.
     */
    record ShowReplica(Optional<HostPort> node) implements Intent {}

    /** Acknowledges the warning that some nodes of the cluster have different lock states. */
    record AcknowledgeDivergences() implements Intent {}
}
