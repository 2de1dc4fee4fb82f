package io.ticketing.app.console.fx;

import io.ticketing.app.operations.state.Changes;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.Outage;
import io.ticketing.app.operations.state.WaitStart;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Accumulates changes of the console's state until the view takes them as one batch, called a frame. Memory use is
 * bounded by the number of keys and by a limit on events. Beyond that limit, the oldest events are dropped and counted
 * as missed. This class is thread-safe.
 */
final class FrameCollector {
    private final int maxEvents;

    private final List<WaitStart> resumed = new ArrayList<>();
    private ConsoleState state = ConsoleState.EMPTY;
    private boolean replaceAll;
    private boolean newServer;
    private List<ReportedKey> snapshot = List.of();
    private Map<Key, Optional<ReportedKey>> keys = new LinkedHashMap<>();
    private List<ReportedEvent> events = new ArrayList<>();
    private long missedEvents;
    private Optional<Frame.NewSource> newSource = Optional.empty();

    private List<Frame.PositionedOutage> outages = new ArrayList<>();

    /** Creates a collector that keeps at most the given number of events per frame. */
    FrameCollector(int maxEvents) {
        this.maxEvents = maxEvents;
    }

    synchronized void add(ConsoleState next, Changes changes) {
        if (changes.newServer() && changes.replaceAll()) {
            reset();
        }
        next.outages().since(state.outages()).forEach(this::addOutage);
        state = next;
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
        resumed.addAll(changes.resumed().subList(0, Math.min(changes.resumed().size(), maxEvents - resumed.size())));
    }

    private void reset() {
        newServer = true;
        newSource = Optional.empty();
        events.clear();
        outages.clear();
        resumed.clear();
        missedEvents = 0;
    }

    private void addOutage(Outage outage) {
        if (outages.size() < maxEvents) {
            outages.add(new Frame.PositionedOutage(outage, events.size()));
        }
    }

    /**
     * Adds the events of one state change. A frame can report missed events only before its first event, so if events
     * were missed, those collected earlier are dropped and counted as missed too.
     */
    private void addEvents(Changes changes) {
        if (changes.missedEvents() > 0) {
            missedEvents += changes.missedEvents() + events.size();
            dropOldest(events.size());
        }
        events.addAll(changes.events());
        if (events.size() > maxEvents) {
            int surplus = events.size() - maxEvents;
            dropOldest(surplus);
            missedEvents += surplus;
        }
    }

    private void dropOldest(int oldest) {
        events.subList(0, oldest).clear();
        outages.replaceAll(
                placed -> new Frame.PositionedOutage(placed.outage(), Math.max(0, placed.eventsBefore() - oldest)));
        newSource = newSource.map(
                source -> new Frame.NewSource(source.name(), Math.max(0, source.eventsBefore() - oldest)));
    }

    synchronized Frame take() {
        Frame frame = new Frame(
                state,
                replaceAll,
                newServer,
                snapshot,
                keys,
                events,
                missedEvents,
                newSource,
                outages,
                List.copyOf(resumed));
        resumed.clear();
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
