package io.ticketing.app.console.testing;

import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Waits for the earlier tasks of an executor with one thread, by giving it one more. */
final class Fence {
    private static final long PATIENCE_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final long POLL_NANOS = TimeUnit.MICROSECONDS.toNanos(100);

    /** Windows share executors, and must not take each other's fences for work. */
    private static final Map<ExecutorService, Fence> FENCES = new WeakHashMap<>();

    private long fences;
    private volatile long otherTasks;

    private Fence() {}

    /** Returns how many other tasks the executor has run, or 0 if it does not count them. */
    static synchronized long pass(ExecutorService executor) {
        Fence fence = FENCES.computeIfAbsent(executor, _ -> new Fence());
        long earlierFences = fence.fences++;
        try {
            Future<?> passed = executor.submit(() -> {
                if (executor instanceof ThreadPoolExecutor pool) {
                    fence.otherTasks = pool.getCompletedTaskCount() - earlierFences;
                }
            });
            waitFor(() -> passed.isDone() || executor.isShutdown());
        } catch (RejectedExecutionException shutDown) {
            // Its window is closing, so no test reads its results.
        }
        return fence.otherTasks;
    }

    /** Polls far more often than Awaitility, because every read of a test comes here. */
    static void waitFor(BooleanSupplier isDone) {
        long beganNanos = System.nanoTime();
        while (!isDone.getAsBoolean()) {
            if (System.nanoTime() - beganNanos > PATIENCE_NANOS) {
                throw new AssertionError(
                        "The window has not settled, because one of its threads is still busy after a minute.");
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
    }
}
