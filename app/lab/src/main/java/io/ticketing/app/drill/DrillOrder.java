package io.ticketing.app.drill;

import io.ticketing.app.state.Safeguards;
import io.ticketing.client.ClientOptions;
import io.ticketing.observer.ObserverToken;
import io.ticketing.protocol.HostPort;
import java.util.List;

/**
 * A drill that somebody wants.
 *
 * @param afterSeconds between the fault and its end
 */
public record DrillOrder(Place place, Fault fault, int workers, int keys, int afterSeconds) {
    /** On which cluster. */
    public sealed interface Place {}

    /**
     * On one of its own, on this machine.
     *
     * @param nodes 3 or 5
     */
    public record Own(int nodes) implements Place {}

    /**
     * On one that runs already, to which nothing is done but load, what somebody confirms, and what somebody does by hand.
     *
     * @param clients all its client addresses in slot order, and what they ask for
     * @param observers its observer ports in slot order
     * @param safeguards how careful one has to be with it
     */
    public record Running(
            ClientOptions clients, List<HostPort> observers, ObserverToken observerToken, Safeguards safeguards)
            implements Place {
        /** Copies the list. */
        public Running {
            observers = List.copyOf(observers);
        }
    }

    /** How it goes. */
    DrillPlan plan() {
        return DrillPlan.of(fault, workers, keys, afterSeconds);
    }
}
