package io.ticketing.app.operations.analysis.findings.generator;

import io.ticketing.server.loop.LoopThread;
import java.time.Instant;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.function.LongSupplier;

/**
 * The only clock and the only thread of a simulated run. Tasks run in the order of their instants, without waiting in
 * real time.
 */
final class VirtualTime implements LoopThread {
    static final long SECOND = 1_000_000_000L;
    static final long START_NANOS = 1_000 * SECOND;

    private static final Instant WALL_ORIGIN = Instant.parse("2026-03-02T09:00:00Z");

    private final PriorityQueue<Task> tasks =
            new PriorityQueue<>(Comparator.comparingLong(Task::atNanos).thenComparingLong(Task::number));
    private long nowNanos = START_NANOS;
    private long scheduled;

    private record Task(long atNanos, long number, Runnable action) {}

    static long nanos(double seconds) {
        return (long) (seconds * SECOND);
    }

    /** Returns the seconds from the start of the run to this instant. */
    static double secondsAt(long nanos) {
        return (double) (nanos - START_NANOS) / SECOND;
    }

    static Instant wallAt(long nanos) {
        return WALL_ORIGIN.plusNanos(nanos);
    }

    long nowNanos() {
        return nowNanos;
    }

    void after(double seconds, Runnable action) {
        var _ = schedule(action, nanos(seconds));
    }

    @Override
    public void execute(Runnable action) {
        after(0, action);
    }

    @Override
    public Scheduled schedule(Runnable action, long delayNanos) {
        Task task = new Task(nowNanos + delayNanos, scheduled++, action);
        tasks.add(task);
        return () -> tasks.remove(task);
    }

    /** Runs the tasks up to the end instant, which the tasks may change. */
    void runUntil(LongSupplier endNanos) {
        while (!tasks.isEmpty() && tasks.element().atNanos() <= endNanos.getAsLong()) {
            Task next = tasks.remove();
            nowNanos = next.atNanos();
            next.action().run();
        }
    }
}
