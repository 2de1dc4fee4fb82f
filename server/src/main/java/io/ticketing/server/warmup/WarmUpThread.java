package io.ticketing.server.warmup;

import io.ticketing.server.loop.LoopThread;
import java.util.ArrayDeque;

/**
 * A {@link LoopThread} that runs its tasks on the caller's thread in {@link #runAll}. Time advances each time the clock
 * is read.
 */
final class WarmUpThread implements LoopThread {
    private static final long STEP_NANOS = 1_000_000;
    private static final long SOON_NANOS = 10 * STEP_NANOS;

    private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
    private long nowNanos;

    long nanoTime() {
        nowNanos += STEP_NANOS;
        return nowNanos;
    }

    @Override
    public void execute(Runnable task) {
        tasks.add(task);
    }

    /** Runs a task with a short delay like any other task, and drops one with a long delay, such as a lease expiry. */
    @Override
    public Scheduled schedule(Runnable task, long delayNanos) {
        if (delayNanos < SOON_NANOS) {
            tasks.add(task);
        }
        return () -> tasks.remove(task);
    }

    void runAll() {
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            task.run();
        }
    }
}
