package io.ticketing.net;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/**
 * A future whose waiters {@linkplain BriefPolling poll briefly} before they sleep, as do the waiters of its dependent
 * stages. A wait with a timeout does not poll. This class is thread-safe.
 */
public final class PolledFuture<T> extends CompletableFuture<T> {
    private final BriefPolling polling;

    /** Creates an incomplete future. Futures that take similarly long should share their {@code polling}. */
    public PolledFuture(BriefPolling polling) {
        this.polling = polling;
    }

    @Override
    public <U> CompletableFuture<U> newIncompleteFuture() {
        return new PolledFuture<>(polling);
    }

    @Override
    public T get() throws InterruptedException, ExecutionException {
        pollBriefly();
        return super.get();
    }

    @Override
    public T join() {
        pollBriefly();
        return super.join();
    }

    private void pollBriefly() {
        if (!isDone() && !isOnVirtualThread()) {
            polling.poll(this::isDone);
        }
    }

    /** A virtual thread that yields wakes other threads, which is slower than sleeping. Java 17 has no {@code isVirtual}. */
    private static boolean isOnVirtualThread() {
        return Thread.currentThread().getClass().getName().equals("java.lang.VirtualThread");
    }
}
