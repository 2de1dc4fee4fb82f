package io.ticketing.lock;

import io.ticketing.testing.VirtualClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/** A scheduler with virtual time. Timers and callbacks run only in {@link #advanceTime}. */
final class ManualScheduler implements Scheduler {
    private final VirtualClock clock = new VirtualClock(-7);
    private final List<Future<?>> futures = new ArrayList<>();
    private long wallAheadMillis = 1_700_000_000_000L;

    @Override
    public long nanoTime() {
        return clock.nanos();
    }

    @Override
    public long currentTimeMillis() {
        return Math.floorDiv(clock.nanos(), 1_000_000) + wallAheadMillis;
    }

    @Override
    public synchronized Future<?> after(long nanos, Runnable task) {
        FutureTask<?> future = new FutureTask<>(task, true);
        clock.after(Math.min(nanos, Long.MAX_VALUE / 2), future);
        futures.add(future);
        return future;
    }

    @Override
    public void callBack(Runnable action) {
        var _ = after(0, action);
    }

    void advanceTime(Duration time) {
        clock.advance(time.toNanos());
    }

    /** Simulates SIGSTOP: both clocks advance, but no timer runs. */
    void pause(Duration time) {
        clock.skip(time.toNanos());
    }

    /** Changes only the wall clock, as when the machine is suspended or its clock is set. */
    void moveTimeOfDay(Duration time) {
        wallAheadMillis += time.toMillis();
    }

    boolean hasTimers() {
        return futures.stream().anyMatch(future -> !future.isDone());
    }
}
