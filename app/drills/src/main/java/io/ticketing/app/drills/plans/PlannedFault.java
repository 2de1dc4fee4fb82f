package io.ticketing.app.drills.plans;

import io.ticketing.app.drills.faults.ChosenFault;
import io.ticketing.app.drills.faults.Fault;
import io.ticketing.app.drills.faults.NodeChoice;
import io.ticketing.app.drills.faults.clients.ClientEvent;
import io.ticketing.app.drills.faults.clients.ClientFault;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;

/**
 * One fault of a plan.
 *
 * @param start when the fault begins or, if it has an event, begins to wait for the event
 * @param patience how long the fault waits for its event or for a leader, if not for the default time
 * @param duration how long the fault lasts, if not for the default time
 */
public record PlannedFault(
        Action action,
        Start start,
        Optional<ClientEvent> event,
        Optional<Duration> patience,
        Optional<Duration> duration) {
    /** What is done, and to whom. */
    public sealed interface Action {
        /** Returns whether a plan can say how long the fault lasts. */
        default boolean hasDuration() {
            return switch (this) {
                case OnNode onNode -> onNode.fault().isUndone();
                case OnClient onClient -> onClient.fault().hasDuration();
            };
        }
    }

    /** A fault of a node, or of the link between two nodes. */
    public record OnNode(ChosenFault chosen) implements Action {
        public OnNode(Fault fault, NodeChoice node) {
            this(ChosenFault.of(fault, node));
        }

        public Fault fault() {
            return chosen.fault();
        }
    }

    /**
     * A fault of the client with this id or, without an id, of the client to which the event happens.
     *
     * @param moment for a pause, the share of the usual work after which it begins, from 0 to 1
     */
    public record OnClient(ClientFault fault, OptionalInt client, OptionalDouble moment) implements Action {
        /** Creates a fault without a moment. */
        public OnClient(ClientFault fault, OptionalInt client) {
            this(fault, client, OptionalDouble.empty());
        }
    }

    /** When a fault's turn comes. */
    public sealed interface Start {
        /** As soon as the earlier faults are over. */
        Start NEXT = new After(Duration.ZERO, Duration.ZERO);
    }

    /** At this time after the application's first acquire, even if earlier faults still last. */
    public record At(Duration time) implements Start {}

    /** A random time between these two after the earlier faults are over. */
    public record After(Duration min, Duration max) implements Start {}

    /** Returns a fault that starts at a fixed time, as one that was clicked in the console. */
    public static PlannedFault at(Duration time, Action action, Optional<Duration> duration) {
        return new PlannedFault(action, new At(time), Optional.empty(), Optional.empty(), duration);
    }

    /** Returns whether the fault hits a client of an application, or waits for one of its events. */
    public boolean needsApplication() {
        return action instanceof OnClient || event.isPresent();
    }

    /** Returns whether the fault stalls a client just after a release. */
    public boolean isStallAfterRelease() {
        return action instanceof OnClient onClient
                && onClient.fault() == ClientFault.PAUSE
                && event.filter(on -> on.kind() == ClientEvent.Kind.RELEASE).isPresent();
    }

    /** Returns the fault's name in a plan, such as {@code sigkill} or {@code lose-reply}. */
    public String label() {
        return switch (action) {
            case OnNode onNode -> onNode.fault().label();
            case OnClient onClient -> onClient.fault().label();
        };
    }
}
