package io.ticketing.app.operations.analysis;

import io.ticketing.app.operations.state.Changes;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.WaitStart;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Several consecutive updates of the console's state, merged into one. It keeps their events, the latest full list of
 * keys, and at most one later change per key.
 */
final class BacklogPart {
    private final boolean isOtherServer;
    private ConsoleState state;
    private long atNanos;
    private long missed;
    private boolean replaceAll;
    private List<ReportedKey> snapshot = List.of();
    private final Map<Key, Optional<ReportedKey>> keys = new LinkedHashMap<>();
    private final List<ReportedEvent> events = new ArrayList<>();
    private final List<WaitStart> resumed = new ArrayList<>();

    /**
     * Takes only the "new server" flag and the count of missed events from the first update. The caller must still add
     * that update's keys and events with {@link #add}.
     */
    BacklogPart(ConsoleState state, Changes first) {
        this.isOtherServer = first.newServer() && first.replaceAll();
        this.state = state;
        this.missed = first.missedEvents();
    }

    void add(ConsoleState after, Changes changes, long nanos) {
        state = after;
        atNanos = nanos;
        if (changes.replaceAll()) {
            replaceAll = true;
            snapshot = changes.keys();
            keys.clear();
        } else {
            changes.keys().forEach(key -> keys.put(key.key(), Optional.of(key)));
        }
        changes.gone().forEach(key -> keys.put(key, Optional.empty()));
        events.addAll(changes.events());
        resumed.addAll(changes.resumed());
    }

    /** Merges later updates into this object. */
    void merge(BacklogPart later) {
        add(later.state, later.changes(), later.atNanos);
        missed += later.missed;
    }

    ConsoleState state() {
        return state;
    }

    boolean isOtherServer() {
        return isOtherServer;
    }

    /** Returns the instant of the last update. */
    long atNanos() {
        return atNanos;
    }

    /** Returns how many keys have changed since the last full list. */
    int changedKeys() {
        return keys.size();
    }

    int events() {
        return events.size();
    }

    /** Applies the changes of some keys to their states. */
    void applyTo(Map<Key, ReportedKey> states, Set<Key> wanted) {
        if (replaceAll) {
            states.clear();
            snapshot.stream().filter(key -> wanted.contains(key.key())).forEach(key -> states.put(key.key(), key));
        }
        for (Key key : wanted.size() < keys.size() ? wanted : keys.keySet()) {
            Optional<ReportedKey> changed = keys.get(key);
            if (changed != null && wanted.contains(key)) {
                changed.ifPresentOrElse(state -> states.put(key, state), () -> states.remove(key));
            }
        }
    }

    void dropEvents() {
        missed += events.size();
        events.clear();
        resumed.clear();
    }

    Changes changes() {
        List<ReportedKey> there = Stream.concat(
                        snapshot.stream(), keys.values().stream().flatMap(Optional::stream))
                .toList();
        List<Key> gone = keys.entrySet().stream()
                .filter(entry -> entry.getValue().isEmpty())
                .map(Map.Entry::getKey)
                .toList();
        return new Changes(
                replaceAll, isOtherServer, there, gone, List.copyOf(events), missed, "", List.copyOf(resumed));
    }
}
