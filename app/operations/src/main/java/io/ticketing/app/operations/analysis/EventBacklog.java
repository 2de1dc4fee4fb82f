package io.ticketing.app.operations.analysis;

import io.ticketing.app.operations.state.Changes;
import io.ticketing.app.operations.state.ConsoleState;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A bounded queue that passes updates of the console's state to the thread that computes statistics. When too much
 * is queued, all events are dropped and counted as missed, and each key is kept only once. This class is thread-safe.
 */
final class EventBacklog {
    /** Updates are merged only within this time, so that a thread that is behind still sees keys and events in step. */
    private static final long PART_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    /** Results can be published only between two parts, and a connection begins with tens of thousands of events. */
    private static final int PART_EVENTS = 2_000;

    private static final int MAX_PARTS = 2_000;

    private final int maxEvents;
    private final ArrayDeque<BacklogPart> parts = new ArrayDeque<>();
    private int events;
    private int keys;
    private long partBeganNanos;
    private boolean isWoken;

    EventBacklog(int maxEvents) {
        this.maxEvents = maxEvents;
    }

    synchronized void add(ConsoleState state, Changes changes, long nowNanos) {
        if (changes.newServer() && changes.replaceAll()) {
            clear();
        }
        if (parts.isEmpty()
                || nowNanos - partBeganNanos >= PART_NANOS
                || parts.getLast().events() >= PART_EVENTS
                || changes.newServer()
                // Merged with the choice of a server, the first keys would look like a recording's, and not wait for
                // events.
                || parts.getLast().isOtherServer()
                || changes.missedEvents() > 0
                || isOtherSource(parts.getLast().state(), state)) {
            parts.addLast(new BacklogPart(state, changes));
            partBeganNanos = nowNanos;
        }
        keys -= parts.getLast().changedKeys();
        parts.getLast().add(state, changes, nowNanos);
        keys += parts.getLast().changedKeys();
        events += changes.events().size();
        if (events > maxEvents || keys > maxEvents || parts.size() > MAX_PARTS) {
            shed();
        }
        notifyAll();
    }

    /**
     * Returns whether the connection went up or down, or the Raft term or the server process has changed. Updates from
     * before and after such a change must not be merged.
     */
    private static boolean isOtherSource(ConsoleState before, ConsoleState now) {
        return before.link().isLive() != now.link().isLive()
                || before.facts().figures().getTerm() != now.facts().figures().getTerm()
                || !before.facts()
                        .welcome()
                        .getServerId()
                        .equals(now.facts().welcome().getServerId());
    }

    private void shed() {
        BacklogPart all = parts.removeFirst();
        parts.forEach(all::merge);
        all.dropEvents();
        clear();
        parts.addLast(all);
    }

    private void clear() {
        parts.clear();
        events = 0;
        keys = 0;
    }

    /** Ends the present or the next wait in {@link #take}. */
    synchronized void wake() {
        isWoken = true;
        notifyAll();
    }

    /** Removes and returns all queued updates in order. If there are none, waits up to {@code millis} for one. */
    synchronized List<BacklogPart> take(long millis) throws InterruptedException {
        long endNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        long leftNanos = endNanos - System.nanoTime();
        while (parts.isEmpty() && !isWoken && leftNanos > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, leftNanos);
            leftNanos = endNanos - System.nanoTime();
        }
        isWoken = false;
        List<BacklogPart> taken = List.copyOf(parts);
        clear();
        return taken;
    }
}
