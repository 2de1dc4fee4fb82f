package io.ticketing.app.drills.faults.clients;

import io.ticketing.protocol.Key;
import java.util.List;

/** Counts the matches of a {@link ClientEvent}. One thread counts, and any thread may ask. */
final class EventCounter {
    private final ClientEvent event;
    private int seen;
    private volatile boolean reached;

    EventCounter(ClientEvent event) {
        this.event = event;
    }

    /** Counts the event if it matches, and returns whether it is the awaited match or a later one. */
    boolean count(ClientEvent.Kind kind, List<Key> keys) {
        if (!event.matches(kind, keys)) {
            return false;
        }
        if (!reached) {
            seen++;
            reached = seen >= event.ordinal();
        }
        return reached;
    }

    boolean isReached() {
        return reached;
    }
}
