package io.ticketing.server.raft.rpc;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** Runs a blocking call on its own thread, so that an interrupt ends the caller's wait but not the call itself. */
final class InterruptibleWait {
    private InterruptibleWait() {}

    /**
     * Runs the work and waits for its result.
     *
     * @param work a call that ends by itself within a bounded time
     * @throws InterruptedIOException if the caller is interrupted; its interrupt status stays set
     */
    static <T> T call(String threadName, Callable<T> work) throws IOException {
        FutureTask<T> task = new FutureTask<>(work);
        try {
            Thread.ofPlatform().daemon().name(threadName).start(task);
        } catch (OutOfMemoryError noThread) {
            task.run();
        }
        try {
            return task.get();
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("The wait for a peer was interrupted.");
        } catch (ExecutionException failed) {
            throw failed.getCause() instanceof IOException cause ? cause : new IOException(failed.getCause());
        }
    }
}
