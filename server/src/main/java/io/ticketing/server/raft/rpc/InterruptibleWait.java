package io.ticketing.server.raft.rpc;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

/** Runs a blocking call on its own thread, so that an interrupt ends the caller's wait but not the call itself. */
final class InterruptibleWait {
    private static final long RECHECK_MILLIS = 10;

    private InterruptibleWait() {}

    /**
     * Runs the work and waits for its result.
     *
     * @param work a call that ends by itself within a bounded time
     * @throws InterruptedIOException if the caller is interrupted; its interrupt status stays set
     */
    static <T> T call(String threadName, Callable<T> work) throws IOException {
        return resultOf(start(threadName, work)::get);
    }

    /**
     * Works like {@link #call}, but waits only while the result is wanted.
     *
     * @throws IOException also if the result is no longer wanted
     */
    static <T> T callWhile(BooleanSupplier isWanted, String threadName, Callable<T> work) throws IOException {
        Future<T> task = start(threadName, work);
        return resultOf(() -> {
            while (true) {
                try {
                    return task.get(RECHECK_MILLIS, TimeUnit.MILLISECONDS);
                } catch (TimeoutException notYet) {
                    if (!isWanted.getAsBoolean()) {
                        throw new IOException("The peer's answer is no longer needed.", notYet);
                    }
                }
            }
        });
    }

    private static <T> Future<T> start(String threadName, Callable<T> work) {
        FutureTask<T> task = new FutureTask<>(work);
        try {
            Thread.ofPlatform().daemon().name(threadName).start(task);
        } catch (OutOfMemoryError noThread) {
            task.run();
        }
        return task;
    }

    private interface Wait<T> {
        T get() throws IOException, InterruptedException, ExecutionException;
    }

    private static <T> T resultOf(Wait<T> wait) throws IOException {
        try {
            return wait.get();
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("The wait for a peer was interrupted.");
        } catch (ExecutionException failed) {
            throw failed.getCause() instanceof IOException cause ? cause : new IOException(failed.getCause());
        }
    }
}
