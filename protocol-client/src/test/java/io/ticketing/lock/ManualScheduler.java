package io.ticketing.lock;

import java.time.Duration;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/** Virtual time; timers and callbacks run only in {@link #pass}. */
final class ManualScheduler implements Scheduler {
    private record Timer(long atNanos, FutureTask<?> task) {}

    private final PriorityQueue<Timer> timers = new PriorityQueue<>(Comparator.comparingLong(Timer::atNanos));
    private long now = -7;

    @Override
    public long nanoTime() {
        return now;
    }

    @Override
    public Future<?> after(long nanos, Runnable task) {
        FutureTask<?> future = new FutureTask<>(task, true);
        timers.add(new Timer(now + nanos, future));
        return future;
    }

    @Override
    public void callBack(Runnable action) {
        var _ = after(0, action);
    }

    void pass(Duration time) {
        long end = now + time.toNanos();
        while (!timers.isEmpty() && timers.element().atNanos() <= end) {
            now = timers.element().atNanos();
            timers.remove().task().run();
        }
        now = end;
    }

    boolean hasTimers() {
        return timers.stream().anyMatch(timer -> !timer.task().isDone());
    }
}
