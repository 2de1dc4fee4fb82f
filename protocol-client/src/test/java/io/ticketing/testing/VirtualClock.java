package io.ticketing.testing;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.NavigableSet;
import java.util.Queue;
import java.util.TreeSet;
import java.util.function.LongSupplier;

/**
 * A clock that moves only when the test advances it, and runs its timers on the test's thread. Timers for the same
 * instant run in the order in which they were set, so a seed always gives the same run. This class is not thread-safe.
 */
public final class VirtualClock {
    private final NavigableSet<Entry> timers =
            new TreeSet<>(Comparator.comparingLong(Entry::atNanos).thenComparingLong(Entry::order));
    private final Queue<Runnable> submitted = new ArrayDeque<>();
    private long nowNanos;
    private long nextOrder;

    private record Entry(long atNanos, long order, Runnable task) {}

    /** A task that waits for its instant. */
    public interface Timer {
        void cancel();
    }

    public VirtualClock(long startNanos) {
        nowNanos = startNanos;
    }

    public long nanos() {
        return nowNanos;
    }

    public Timer after(long delayNanos, Runnable task) {
        Entry entry = new Entry(nowNanos + delayNanos, nextOrder++, task);
        timers.add(entry);
        return () -> timers.remove(entry);
    }

    /** Returns the number of timers that have neither run nor been cancelled. */
    public int timerCount() {
        return timers.size();
    }

    /** Keeps a task until {@link #runSubmitted} is called or the next timer has run, as a busy thread would. */
    public void submit(Runnable task) {
        submitted.add(task);
    }

    public void runSubmitted() {
        while (!submitted.isEmpty()) {
            submitted.remove().run();
        }
    }

    /** Moves the clock forward, and runs each timer on the way at its own instant. */
    public void advance(long nanos) {
        long endNanos = nowNanos + nanos;
        runUntil(() -> endNanos);
        nowNanos = endNanos;
    }

    /** Runs the timers up to an instant that they may change. The clock stops at the last timer that ran. */
    public void runUntil(LongSupplier endNanos) {
        while (!timers.isEmpty() && timers.first().atNanos() <= endNanos.getAsLong()) {
            Entry due = timers.removeFirst();
            nowNanos = Math.max(nowNanos, due.atNanos());
            due.task().run();
            runSubmitted();
        }
    }

    /** Moves the clock forward as in a paused process. Timers that become due run late, at the next advance. */
    public void skip(long nanos) {
        nowNanos += nanos;
    }
}
