package io.ticketing.app.state;

import io.ticketing.client.ConnectionState;
import io.ticketing.observer.Signal;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Everything that can change the state. */
public sealed interface Action {
    /** A server was chosen; all that was known of another one is forgotten. */
    record TargetChosen(Target target, boolean sandbox) implements Action {}

    /** The connection was given up. */
    record TargetLeft() implements Action {}

    /** A server, or a cluster, is being started on this machine, which takes a while. */
    record SandboxStarting() implements Action {}

    /** The embedded server could not start. */
    record SandboxFailed(Problem problem) implements Action {}

    /**
     * An observer session of the chosen target reported something.
     *
     * @param node the observer address of the node whose session it is
     */
    record Observed(Target target, HostPort node, Signal signal) implements Action {
        /** Of a single server. */
        public Observed(Target target, Signal signal) {
            this(target, target.observer(), signal);
        }
    }

    /**
     * The past of the target was read.
     *
     * @param isWanted asked on the state thread: false once another server is looked at
     * @param leaderChanges that it tells of, newest first
     */
    record PastRead(BooleanSupplier isWanted, EarlierEvents events, List<LeaderChange> leaderChanges)
            implements Action {}

    /** The target's observer port was found to belong to another server than its client port. */
    record PortsDiffer(Target target, Problem problem) implements Action {}

    /** The client connection changed. */
    record ClientChanged(Target target, ConnectionState connection) implements Action {}

    /** The operator asked for something. */
    record RequestStarted(RequestEntry entry) implements Action {}

    /** Bytes of a request went out or came in. */
    record RequestFrame(long id, RequestEntry.Frame frame) implements Action {}

    /** A request has its outcome. */
    record RequestEnded(long id, RequestStatus status, long nowNanos) implements Action {}

    /** The operator cleared the list; what still runs stays. */
    record RequestsCleared() implements Action {}

    /** A follower's keys are to be held against the leader's, or no one's; by its observer address. */
    record ReplicaChosen(Optional<HostPort> node) implements Action {}

    /** The operator has seen that nodes differ. */
    record DivergencesAcknowledged() implements Action {}
}
