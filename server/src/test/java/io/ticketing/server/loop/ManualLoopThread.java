package io.ticketing.server.loop;

import io.ticketing.testing.VirtualClock;
import java.util.function.LongSupplier;

/** A {@link LoopThread} in virtual time. It runs due tasks on the test's thread when the test asks it to. */
public final class ManualLoopThread implements LoopThread, LongSupplier {
    private final VirtualClock clock = new VirtualClock(0);

    @Override
    public long getAsLong() {
        return clock.nanos();
    }

    @Override
    public void execute(Runnable task) {
        clock.submit(task);
    }

    @Override
    public Scheduled schedule(Runnable task, long delayNanos) {
        return clock.after(delayNanos, task)::cancel;
    }

    /** Returns the number of pending timers. */
    public int timerCount() {
        return clock.timerCount();
    }

    /** Runs all submitted tasks. */
    public void runTasks() {
        clock.runSubmitted();
    }

    /** Advances the time, running each timer at its own deadline. */
    public void advanceSeconds(double seconds) {
        clock.advance(Math.round(seconds * 1e9));
    }
}
