package io.ticketing.server.raft;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.apache.ratis.util.function.CheckedRunnable;

/**
 * Runs a step on the thread that writes Ratis' log, after a write and before the write counts. Ratis has no hook at that
 * point. But it asks the state machine for a future before the write, and calls {@link #get()} on it afterwards.
 */
final class AfterWrite extends CompletableFuture<Void> {
    private final CheckedRunnable<IOException> step;

    AfterWrite(CheckedRunnable<IOException> step) {
        this.step = step;
    }

    @Override
    public Void get() throws InterruptedException, ExecutionException {
        try {
            step.run();
            complete(null);
        } catch (IOException failed) {
            completeExceptionally(failed);
        }
        return super.get();
    }
}
