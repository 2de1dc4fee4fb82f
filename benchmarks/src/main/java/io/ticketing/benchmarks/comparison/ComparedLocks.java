package io.ticketing.benchmarks.comparison;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/** A client of a lock service. Implementations are thread-safe. */
interface ComparedLocks extends AutoCloseable {
    /** Returns the description of the service that is printed with its results. */
    String name();

    /** Returns false if the result of {@link #acquire} means nothing. */
    default boolean hasFencingTokens() {
        return true;
    }

    /** Blocks until the calling thread holds the key, and returns the fencing token. */
    long acquire(int key) throws InterruptedException;

    /** Releases the key and waits for the acknowledgement. Only the thread that holds the key may call it. */
    void release(int key, long fencingToken) throws InterruptedException;

    @Override
    void close();

    /**
     * Waits for the answer of an asynchronous client, and throws {@link IllegalStateException} if the request failed.
     */
    static <T> T await(CompletableFuture<T> answer) throws InterruptedException {
        try {
            return answer.get();
        } catch (ExecutionException failure) {
            throw new IllegalStateException("The request failed.", failure.getCause());
        }
    }
}
