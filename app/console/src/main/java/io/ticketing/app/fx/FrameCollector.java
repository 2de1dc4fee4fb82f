package io.ticketing.app.fx;

import io.ticketing.app.state.Changes;
import io.ticketing.app.state.ConsoleState;
import io.ticketing.app.state.Outage;
import io.ticketing.app.state.WaitContinuity;
import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ObservedKey;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Gathers steps until the view takes them. Bounded by the number of keys, and by a limit for events: beyond it the
 * oldest are dropped and counted as missed. Safe for any thread.
 */
final class FrameCollector {
    private final int mostEvents;

    private ConsoleState state = ConsoleState.EMPTY;
    private boolean replaceAll;
    private boolean newServer;
    private List<ObservedKey> snapshot = List.of();
    private Map<Key, Optional<ObservedKey>> keys = new LinkedHashMap<>();
    private List<ObservedEvent> events = new ArrayList<>();
    private long missedEvents;
    private Optional<Frame.NewSource> newSource = Optional.empty();

    private List<Frame.PlacedOutage> outages = new ArrayList<>();
    private WaitContinuity waits = new WaitContinuity();

    /** @param mostEvents of one frame */
    FrameCollector(int mostEvents) {
        this.mostEvents = mostEvents;
    }

    synchronized void add(ConsoleState next, Changes step) {
        if (step.newServer() && step.replaceAll()) {
            beginAnew();
        }
        next.outages().since(state.outages()).forEach(this::addOutage);
        state = next;
        Changes changes = waits.correct(next, step);
        if (changes.replaceAll()) {
            replaceAll = true;
            snapshot = changes.keys();
            keys.clear();
        } else {
            changes.keys().forEach(key -> keys.put(key.key(), Optional.of(key)));
        }

        changes.gone().forEach(key -> keys.put(key, Optional.empty()));
        if (!changes.newSource().isEmpty()) {
            newSource = Optional.of(new Frame.NewSource(changes.newSource(), events.size()));
        }
        addEvents(changes);
    }

    private void beginAnew() {
        newServer = true;
        newSource = Optional.empty();
        events.clear();
        outages.clear();
        missedEvents = 0;
        waits = new WaitContinuity();
    }

    private void addOutage(Outage outage) {
        if (outages.size() < mostEvents) {
            outages.add(new Frame.PlacedOutage(outage, events.size()));
        }
    }

    /** A gap inside a frame counts from its beginning, so that nothing is shown as complete that is not. */
    private void addEvents(Changes changes) {
        if (changes.missedEvents() > 0) {
            missedEvents += changes.missedEvents() + events.size();
            forget(events.size());
        }
        events.addAll(changes.events());
        if (events.size() > mostEvents) {
            int surplus = events.size() - mostEvents;
            forget(surplus);
            missedEvents += surplus;
        }
    }

    private void forget(int oldest) {
        events.subList(0, oldest).clear();
        outages.replaceAll(
                placed -> new Frame.PlacedOutage(placed.outage(), Math.max(0, placed.eventsBefore() - oldest)));
        newSource = newSource.map(
                source -> new Frame.NewSource(source.name(), Math.max(0, source.eventsBefore() - oldest)));
    }

    synchronized Frame take() {
        Frame frame = new Frame(state, replaceAll, newServer, snapshot, keys, events, missedEvents, newSource, outages);
        outages = new ArrayList<>();
        replaceAll = false;
        newServer = false;
        snapshot = List.of();
        keys = new LinkedHashMap<>();
        events = new ArrayList<>();
        missedEvents = 0;
        newSource = Optional.empty();
        return frame;
    }
}
