package io.ticketing.app.operations.state;

import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.Signal;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.function.Predicate;

/**
 * The changes to keys and events in one update of the console's state.
 *
 * @param replaceAll whether {@code keys} is a full snapshot that replaces all earlier keys
 * @param newServer whether earlier events came from another server, or from before a restart
 * @param missedEvents the number of events that are missing before the first of {@code events}
 * @param newSource the name of the cluster node that supplies keys and events from now on, or empty if that node has
 *     not changed
 * @param resumed the waits that were found to have begun before the event that queued them, in this update or earlier
 */
public record Changes(
        boolean replaceAll,
        boolean newServer,
        List<ReportedKey> keys,
        List<Key> gone,
        List<ReportedEvent> events,
        long missedEvents,
        String newSource,
        List<WaitStart> resumed) {
    public static final Changes NONE = new Changes(false, false, List.of(), List.of(), List.of(), 0, "");

    /** Creates changes in which no wait is resumed. */
    public Changes(
            boolean replaceAll,
            boolean newServer,
            List<ReportedKey> keys,
            List<Key> gone,
            List<ReportedEvent> events,
            long missedEvents,
            String newSource) {
        this(replaceAll, newServer, keys, gone, events, missedEvents, newSource, List.of());
    }

    /**
     * Returns the changes that discard all keys and events, as when the console disconnects or connects to another
     * server.
     */
    public static Changes allGone() {
        return new Changes(true, true, List.of(), List.of(), List.of(), 0, "");
    }

    /** Returns the part of these changes that concerns some keys. An event concerns them if one of its keys is among them. */
    public Changes about(Predicate<Key> isWanted) {
        return new Changes(
                replaceAll,
                newServer,
                only(keys, state -> isWanted.test(state.key())),
                only(gone, isWanted),
                only(events, event -> concerns(event, isWanted)),
                missedEvents,
                newSource,
                resumed);
    }

    private static boolean concerns(ReportedEvent event, Predicate<Key> isWanted) {
        for (Key key : event.keys()) {
            if (isWanted.test(key)) {
                return true;
            }
        }
        return event.keys().isEmpty();
    }

    private static <T> List<T> only(List<T> all, Predicate<T> isWanted) {
        for (T each : all) {
            if (!isWanted.test(each)) {
                return all.stream().filter(isWanted).toList();
            }
        }
        return all;
    }

    /** Returns the changes to keys and events that a message from the observer connection contains. */
    public static Changes of(Signal signal) {
        return switch (signal) {
            case Signal.Snapshot all -> new Changes(true, false, all.keys(), List.of(), List.of(), 0, "");
            case Signal.Delta some -> new Changes(false, false, some.changed(), some.gone(), List.of(), 0, "");
            case Signal.Events batch ->
                new Changes(false, false, List.of(), List.of(), batch.events(), batch.missed(), "");
            case Signal.Connecting _,
                    Signal.Connected _,
                    Signal.Refused _,
                    Signal.Silent _,
                    Signal.Heard _,
                    Signal.Lost _,
                    Signal.Figures _,
                    Signal.RoundTrip _ -> NONE;
        };
    }

    static Changes ofServer(boolean isNew) {
        return new Changes(false, isNew, List.of(), List.of(), List.of(), 0, "");
    }

    /** Returns whether any key is added, changed or removed, or may be. */
    public boolean hasKeys() {
        return replaceAll || !keys.isEmpty() || !gone.isEmpty();
    }

    public Changes onlyKeys() {
        return new Changes(replaceAll, false, keys, gone, List.of(), 0, "");
    }

    public Changes withoutKeys() {
        return new Changes(false, newServer, List.of(), List.of(), events, missedEvents, newSource, resumed);
    }

    public Changes withEvents(List<ReportedEvent> others, long missed) {
        return new Changes(replaceAll, newServer, keys, gone, others, missed, newSource, resumed);
    }

    Changes from(String source) {
        return new Changes(replaceAll, newServer, keys, gone, events, missedEvents, source, resumed);
    }

    Changes withWaits(List<ReportedKey> dated, List<WaitStart> starts) {
        return new Changes(replaceAll, newServer, dated, gone, events, missedEvents, newSource, starts);
    }
}
