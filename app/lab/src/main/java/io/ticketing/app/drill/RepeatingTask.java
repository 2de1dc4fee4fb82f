package io.ticketing.app.drill;

import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Does something again and again, on a thread of its own, until it is closed. */
final class RepeatingTask implements AutoCloseable {
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("drill-progress").factory());

    RepeatingTask(long everyMillis, Runnable task) {
        var _ = thread.scheduleAtFixedRate(task, everyMillis, everyMillis, TimeUnit.MILLISECONDS);
    }

    /** Afterwards it is not done any more. */
    @Override
    public void close() {
        thread.shutdownNow();
        try {
            var _ = thread.awaitTermination(1, TimeUnit.SECONDS);
        } catch (InterruptedException hurried) {
            Thread.currentThread().interrupt();
        }
    }
}
