package io.ticketing.app.console.testing;

import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Waits for the earlier tasks of an executor with one thread, by giving it one more. */
final class Fence {
    /** A task may be waiting for the test itself, for example for the answer to a dialog. */
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final long POLL_NANOS = TimeUnit.MICROSECONDS.toNanos(100);

    /** Windows share executors, and must not take each other's fences for work. */
    private static final Map<ExecutorService, Fence> FENCES = new WeakHashMap<>();

    private long fences;
    private volatile boolean isQueued;
    private volatile long otherTasks;

    private Fence() {}

    /**
     * Returns how many other tasks the executor has run, or 0 if it does not count them. An executor that is stuck is
     * waited for only once.
     */
    static synchronized long pass(ExecutorService executor) {
        Fence fence = FENCES.computeIfAbsent(executor, _ -> new Fence());
        if (!fence.isQueued && !executor.isShutdown()) {
            long earlierFences = fence.fences++;
            fence.isQueued = true;
            try {
                executor.execute(() -> {
                    if (executor instanceof ThreadPoolExecutor pool) {
                        fence.otherTasks = pool.getCompletedTaskCount() - earlierFences;
                    }
                    fence.isQueued = false;
                });
            } catch (RejectedExecutionException justShutDown) {
                return fence.otherTasks;
            }
            waitFor(() -> !fence.isQueued || executor.isShutdown());
        }
        return fence.otherTasks;
    }

    /** Polls far more often than Awaitility, because every read of a test comes here. */
    static void waitFor(BooleanSupplier isDone) {
        long beganNanos = System.nanoTime();
        while (!isDone.getAsBoolean()) {
            if (System.nanoTime() - beganNanos > PATIENCE_NANOS) {
                System.err.println("A thread of the console is still busy, and the test goes on without it.");
                return;
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
    }
}
