package io.ticketing.app.insight;

import io.ticketing.app.state.Changes;
import io.ticketing.app.state.ConsoleState;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The steps that wait between the store's thread and the one that works out the insight. It is bounded: where too many events wait, all of
 * them are dropped and counted as missed, and what is known of keys is kept once for each key. Safe for any thread.
 */
final class EventBacklog {
    private static final int MAX_PARTS = 64;

    private final int maxEvents;
    private final ArrayDeque<BacklogPart> parts = new ArrayDeque<>();
    private int events;

    /** Several steps of a store as one, with the state after the last. */
    record Step(ConsoleState state, Changes changes) {}

    EventBacklog(int maxEvents) {
        this.maxEvents = maxEvents;
    }

    synchronized void add(ConsoleState state, Changes changes) {
        if (changes.newServer() && changes.replaceAll()) {
            parts.clear();
            events = 0;
        }
        if (parts.isEmpty()
                || changes.newServer()
                || changes.missedEvents() > 0
                || isOtherSource(parts.getLast().state(), state)) {
            parts.addLast(new BacklogPart(state, changes));
        }
        parts.getLast().add(state, changes);
        events += changes.events().size();
        if (events > maxEvents || parts.size() > MAX_PARTS) {
            shed();
        }
        notifyAll();
    }

    /** What came before a change of leader or process must not be taken for what came after it. */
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
        parts.clear();
        parts.addLast(all);
        events = 0;
    }

    /** Returns what has come, in order. It waits up to this time for something. */
    synchronized List<Step> take(long millis) throws InterruptedException {
        long endNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        long leftNanos = endNanos - System.nanoTime();
        while (parts.isEmpty() && leftNanos > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, leftNanos);
            leftNanos = endNanos - System.nanoTime();
        }
        List<Step> taken = new ArrayList<>(parts.size());
        parts.forEach(part -> taken.add(new Step(part.state(), part.changes())));
        parts.clear();
        events = 0;
        return taken;
    }
}
