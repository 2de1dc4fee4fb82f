package io.ticketing.server.warmup;

import io.ticketing.server.loop.LoopThread;
import java.util.ArrayDeque;

/** The calling thread, which runs what is due when it is told to. Time passes when somebody looks, and near timers are due at once. */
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

    /** A lease's end is too far away to be seen here. */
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
