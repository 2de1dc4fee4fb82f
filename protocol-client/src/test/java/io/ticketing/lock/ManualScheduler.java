package io.ticketing.lock;

import java.time.Duration;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/** A scheduler with virtual time. Timers and callbacks run only in {@link #advanceTime}. */
final class ManualScheduler implements Scheduler {
    private record Timer(long atNanos, FutureTask<?> task) {}

    private final PriorityQueue<Timer> timers = new PriorityQueue<>(Comparator.comparingLong(Timer::atNanos));
    private long now = -7;
    private long wallAheadMillis = 1_700_000_000_000L;

    @Override
    public long nanoTime() {
        return now;
    }

    @Override
    public long currentTimeMillis() {
        return Math.floorDiv(now, 1_000_000) + wallAheadMillis;
    }

    @Override
    public synchronized Future<?> after(long nanos, Runnable task) {
        FutureTask<?> future = new FutureTask<>(task, true);
        timers.add(new Timer(now + Math.min(nanos, Long.MAX_VALUE / 2), future));
        return future;
    }

    @Override
    public void callBack(Runnable action) {
        var _ = after(0, action);
    }

    void advanceTime(Duration time) {
        long end = now + time.toNanos();
        while (!timers.isEmpty() && timers.element().atNanos() <= end) {
            now = Math.max(now, timers.element().atNanos());
            timers.remove().task().run();
        }
        now = end;
    }

    /** Simulates SIGSTOP: both clocks advance, but no timer runs. */
    void pause(Duration time) {
        now += time.toNanos();
    }

    /** Changes only the wall clock, as when the machine is suspended or its clock is set. */
    void moveTimeOfDay(Duration time) {
        wallAheadMillis += time.toMillis();
    }

    boolean hasTimers() {
        return timers.stream().anyMatch(timer -> !timer.task().isDone());
    }
}
