package io.ticketing.app.fx;

import io.ticketing.app.state.ConsoleState;
import io.ticketing.app.state.Outage;
import io.ticketing.app.state.Target;
import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ObservedKey;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What happened since the last frame, coalesced: at most one snapshot, and one entry for each key after it.
 *
 * @param replaceAll whether {@code snapshot} and {@code keys} are all there is
 * @param newServer whether all that was shown before belongs to another server or another time. A restart is among the {@code outages} instead
 * @param snapshot as it came; empty without {@code replaceAll}
 * @param keys by key, the newest; empty for a key that is gone
 * @param events in order; with {@code missedEvents} lost before the first
 * @param newSource of a cluster: the node that events come from now, if that has changed
 * @param outages in order
 */
public record Frame(
        ConsoleState state,
        boolean replaceAll,
        boolean newServer,
        List<ObservedKey> snapshot,
        Map<Key, Optional<ObservedKey>> keys,
        List<ObservedEvent> events,
        long missedEvents,
        Optional<NewSource> newSource,
        List<PlacedOutage> outages) {
    /**
     * Another node of the cluster supplies keys and events.
     *
     * @param name of the node
     * @param eventsBefore how many of the frame's events are still of the one before
     */
    public record NewSource(String name, int eventsBefore) {}

    /**
     * An outage, and its place among the events.
     *
     * @param eventsBefore how many of the frame's events came before it
     */
    public record PlacedOutage(Outage outage, int eventsBefore) {}

    /** Nothing has happened; this state is to be shown again, in other words. */
    public static Frame again(ConsoleState state) {
        return new Frame(state, false, false, Map.of(), List.of(), 0);
    }

    /** The same as one of this target, for its past. */
    public Frame of(Target target) {
        return new Frame(
                state.withTarget(Optional.of(target)),
                replaceAll,
                newServer,
                snapshot,
                keys,
                events,
                missedEvents,
                newSource,
                outages);
    }

    /** Of a source that stays, without a snapshot. */
    public Frame(
            ConsoleState state,
            boolean replaceAll,
            boolean newServer,
            Map<Key, Optional<ObservedKey>> keys,
            List<ObservedEvent> events,
            long missedEvents) {
        this(state, replaceAll, newServer, List.of(), keys, events, missedEvents, Optional.empty(), List.of());
    }
}
