package io.ticketing.app.operations.state;

import io.ticketing.app.operations.connection.Safeguards;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.client.ConnectionState;
import io.ticketing.observer.Signal;
import io.ticketing.observer.SnapshotProgress;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** An input to the {@link Store}. The state changes only through actions. */
public sealed interface Action {
    /**
     * The operator has chosen a server or cluster to connect to. Everything known about the previous one is discarded.
     */
    record TargetChosen(Target target, boolean sandbox, Safeguards safeguards) implements Action {
        /** Creates the action for a target that has no marks but its own. */
        public TargetChosen(Target target, boolean sandbox) {
            this(target, sandbox, target.safeguards());
        }
    }

    /** The production or read-only mark of the current server has been set or removed. */
    record SafeguardsChanged(Safeguards safeguards) implements Action {}

    /** The console has disconnected from its server or cluster. */
    record TargetLeft() implements Action {}

    /** A server or a cluster is starting on this machine. */
    record SandboxStarting() implements Action {}

    /** The embedded server could not start. */
    record SandboxFailed(Problem problem) implements Action {}

    /**
     * The connection that monitors one node has delivered data or changed its state.
     *
     * @param node the node's observer address
     */
    record Observed(Target target, HostPort node, Signal signal) implements Action {
        /** Creates the action for a single server, which is its own only node. */
        public Observed(Target target, Signal signal) {
            this(target, target.observer(), signal);
        }
    }

    /** A part of a large snapshot has arrived from the node with this observer address. It changes no keys. */
    record KeysArriving(Target target, HostPort node, SnapshotProgress progress) implements Action {}

    /**
     * The server's history has been read.
     *
     * @param isWanted called on the thread that updates the state; returns false if the console has since connected to
     *     another server
     * @param past the store into which the history was played, and which is not used any more
     */
    record HistoryRead(BooleanSupplier isWanted, HistoryEvents events, Store past) implements Action {}

    /** More of the nodes' journals has arrived. */
    record JournalRead(Target target, Journal journal) implements Action {}

    /**
     * A replay has read further back in its recording.
     *
     * @param past the store into which that part was played, and which is not used any more
     */
    record EarlierPartRead(Store past) implements Action {}

    /**
     * A replay has read from a file that has only events. The server is its only node, which changes with the leader.
     */
    record SavedEventsRead(Target server, List<Outage> outages, Changes changes) implements Action {}

    /** The configured observer port and client port turned out to belong to different servers. */
    record PortsDiffer(Target target, Problem problem) implements Action {}

    /** A login of the target's tunnel has begun or ceased to wait for the user. */
    record LoginChanged(Target target, boolean isOpen) implements Action {}

    /** A remembered node has answered in place of the target's own nodes. */
    record ClusterFound(Target target, FoundCluster cluster) implements Action {}

    /** The state of the connection on which the console sends acquires and releases has changed. */
    record ClientChanged(Target target, ConnectionState connection) implements Action {}

    /** The operator has started a request. */
    record RequestStarted(RequestEntry entry) implements Action {}

    /** A request was sent to the node with this client address, for the first time or again. */
    record RequestSent(long id, HostPort address, RequestEntry.Frame frame, long nowNanos) implements Action {}

    /** A node has replied to the last attempt of a request. */
    record RequestAnswered(long id, RequestEntry.Frame frame, long nowNanos) implements Action {}

    /** The connection on which a request was last sent has ended. */
    record RequestCutOff(long id, long nowNanos) implements Action {}

    /** The audit file has been searched for locks that the operator may still hold. */
    record LocksRecalled(Target target, List<RecalledLock> locks) implements Action {}

    /** The wall clock has jumped ahead of the monotonic clock by this much, as it does when the machine sleeps. */
    record Slept(long nanos) implements Action {}

    /** The operator has taken note that the lock of this acquire is lost. */
    record LossDismissed(long id) implements Action {}

    /** A request has ended with this status. */
    record RequestEnded(long id, RequestStatus status, long nowNanos) implements Action {}

    /**
     * The operator has chosen a follower, by its observer address, whose keys are to be compared with the leader's. An
     * empty address ends the comparison.
     */
    record ReplicaChosen(Optional<HostPort> node) implements Action {}

    /** The operator has acknowledged the warning that the states of some nodes differ. */
    record DivergencesAcknowledged() implements Action {}
}
