package io.ticketing.app.drills.run;

import io.ticketing.app.operations.platform.Bugs;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Runs a task at a fixed rate on its own thread until it is closed. */
final class RepeatingTask implements AutoCloseable {
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("drill-progress").factory());

    RepeatingTask(long everyMillis, Runnable task) {
        var _ = thread.scheduleAtFixedRate(
                Bugs.surviving("the progress of a drill", task), everyMillis, everyMillis, TimeUnit.MILLISECONDS);
    }

    /** Stops the task, and waits up to a second for a run that is in progress. */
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
