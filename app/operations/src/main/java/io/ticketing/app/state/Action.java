package io.ticketing.app.state;

import io.ticketing.client.ConnectionState;
import io.ticketing.observer.Signal;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** An input to the {@link Store}. The state changes only through actions. */
public sealed interface Action {
    /** A target was chosen. Everything known about the previous target is discarded. */
    record TargetChosen(Target target, boolean sandbox) implements Action {}

    /** The console has disconnected from its target. */
    record TargetLeft() implements Action {}

    /** A server or a cluster is starting on this machine. */
    record SandboxStarting() implements Action {}

    /** The embedded server could not start. */
    record SandboxFailed(Problem problem) implements Action {}

    /**
     * An observer session of the chosen target has reported a signal.
     *
     * @param node the observer address of the session's node
     */
    record Observed(Target target, HostPort node, Signal signal) implements Action {
        /** Creates the action for a target that is a single server. */
        public Observed(Target target, Signal signal) {
            this(target, target.observer(), signal);
        }
    }

    /**
     * The target's history has been read.
     *
     * @param isWanted called on the state thread; returns false if the console has since connected to another server
     * @param leaderChanges the leader changes in the history, newest first
     */
    record HistoryRead(BooleanSupplier isWanted, HistoryEvents events, List<LeaderChange> leaderChanges)
            implements Action {}

    /** The target's observer port and client port turned out to belong to different servers. */
    record PortsDiffer(Target target, Problem problem) implements Action {}

    /** The state of the client connection has changed. */
    record ClientChanged(Target target, ConnectionState connection) implements Action {}

    /** The operator has started a request. */
    record RequestStarted(RequestEntry entry) implements Action {}

    /** A frame of a request was sent or received. */
    record RequestFrame(long id, RequestEntry.Frame frame) implements Action {}

    /** A request has ended with this status. */
    record RequestEnded(long id, RequestStatus status, long nowNanos) implements Action {}

    /** The operator has cleared the list of requests. Running requests stay in the list. */
    record RequestsCleared() implements Action {}

    /**
     * The operator has chosen a follower, by observer address, to compare with the leader. An empty address ends the
     * comparison.
     */
    record ReplicaChosen(Optional<HostPort> node) implements Action {}

    /** The operator has acknowledged the warning that the states of some nodes differ. */
    record DivergencesAcknowledged() implements Action {}
}
