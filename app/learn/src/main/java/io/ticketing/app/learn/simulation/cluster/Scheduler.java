package io.ticketing.app.learn.simulation.cluster;

import io.ticketing.server.loop.LoopThread;
import java.util.Comparator;
import java.util.PriorityQueue;

/** The clock and the timers of all nodes. Tasks for the same instant run in the order in which they were scheduled. */
final class Scheduler implements LoopThread {
    private final PriorityQueue<Timer> timers =
            new PriorityQueue<>(Comparator.comparingLong(Timer::dueNanos).thenComparingLong(Timer::order));
    private long nowNanos;
    private long scheduledCount;

    private record Timer(long dueNanos, long order, Runnable task) {}

    long nowNanos() {
        return nowNanos;
    }

    long nextDueNanos() {
        return timers.isEmpty() ? Long.MAX_VALUE : timers.element().dueNanos();
    }

    @Override
    public void execute(Runnable task) {
        var _ = schedule(task, 0);
    }

    @Override
    public Scheduled schedule(Runnable task, long delayNanos) {
        Timer timer = new Timer(nowNanos + delayNanos, scheduledCount++, task);
        timers.add(timer);
        return () -> timers.remove(timer);
    }

    /** Advances the time to {@code endNanos}, and runs each task when it is due. */
    void runUntil(long endNanos, Runnable afterEachTask) {
        while (nextDueNanos() <= endNanos) {
            Timer next = timers.remove();
            nowNanos = next.dueNanos();
            next.task().run();
            afterEachTask.run();
        }
        nowNanos = endNanos;
    }
}
