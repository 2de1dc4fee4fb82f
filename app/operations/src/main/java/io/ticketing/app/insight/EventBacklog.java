package io.ticketing.app.insight;

import io.ticketing.app.state.Changes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * What waits to be looked at, between the state's thread and the one that works it out. Bounded: where more events wait
 * than that, all of those are dropped and counted as missed; what is known of keys is kept, once for each. Safe for any
 * thread.
 */
final class EventBacklog {
    private static final int MAX_PARTS = 64;

    private final int maxEvents;
    private final ArrayDeque<BacklogPart> parts = new ArrayDeque<>();
    private int events;

    EventBacklog(int maxEvents) {
        this.maxEvents = maxEvents;
    }

    synchronized void add(Changes changes) {
        if (changes.newServer()) {
            parts.clear();
            events = 0;
        }
        boolean beginsAnew = changes.newServer()
                || changes.missedEvents() > 0
                || !changes.newSource().isEmpty();
        if (beginsAnew || parts.isEmpty()) {
            parts.addLast(new BacklogPart(changes));
        }
        parts.getLast().add(changes);
        events += changes.events().size();
        if (events > maxEvents || parts.size() > MAX_PARTS) {
            shed();
        }
        notifyAll();
    }

    /** A new source among what is shed has a gap before it either way, and the newest one counts. */
    private void shed() {
        BacklogPart all = parts.removeFirst();
        parts.forEach(all::merge);
        all.dropEvents();
        parts.clear();
        parts.addLast(all);
        events = 0;
    }

    /** What has come, in order; waits up to this time for something. */
    synchronized List<Changes> take(long millis) throws InterruptedException {
        long endNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        long leftNanos = endNanos - System.nanoTime();
        while (parts.isEmpty() && leftNanos > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, leftNanos);
            leftNanos = endNanos - System.nanoTime();
        }
        List<Changes> taken = new ArrayList<>(parts.size());
        parts.forEach(part -> taken.add(part.changes()));
        parts.clear();
        events = 0;
        return taken;
    }
}
