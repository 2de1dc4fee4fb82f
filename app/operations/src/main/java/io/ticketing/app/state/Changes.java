package io.ticketing.app.state;

import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.Signal;
import io.ticketing.protocol.Key;
import java.util.List;

/**
 * What one action changed in the keys and events.
 *
 * @param replaceAll whether {@code keys} is all there is, and everything shown before is gone
 * @param newServer whether events of before belong to another server or another start of it
 * @param missedEvents how many events are missing before the first of {@code events}
 * @param newSource the node of a cluster that keys and events come from now, or empty if that is as before
 */
public record Changes(
        boolean replaceAll,
        boolean newServer,
        List<ReportedKey> keys,
        List<Key> gone,
        List<ReportedEvent> events,
        long missedEvents,
        String newSource) {
    /** Nothing. */
    public static final Changes NONE = new Changes(false, false, List.of(), List.of(), List.of(), 0, "");

    /** All that was known is gone: another server, or none, is looked at. */
    public static Changes allGone() {
        return new Changes(true, true, List.of(), List.of(), List.of(), 0, "");
    }

    /** What a signal says of keys and events. */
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

    /** The same with other events. */
    public Changes withEvents(List<ReportedEvent> others, long missed) {
        return new Changes(replaceAll, newServer, keys, gone, others, missed, newSource);
    }

    Changes from(String source) {
        return new Changes(replaceAll, newServer, keys, gone, events, missedEvents, source);
    }
}
