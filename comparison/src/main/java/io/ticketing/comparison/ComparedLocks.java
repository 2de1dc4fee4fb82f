package io.ticketing.comparison;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/** A cluster that has locks, as one client sees it. Thread-safe. */
interface ComparedLocks extends AutoCloseable {
    /** What it is, for the table of results. */
    String name();

    /**
     * Waits until the key is held by the calling thread.
     *
     * @return its fencing token
     */
    long acquire(int key) throws InterruptedException;

    /** Returns when the release, by the thread that holds the key, is acknowledged. */
    void release(int key, long fencingToken) throws InterruptedException;

    @Override
    void close();

    /** What a client that answers later says. */
    static <T> T await(CompletableFuture<T> answer) throws InterruptedException {
        try {
            return answer.get();
        } catch (ExecutionException failure) {
            throw new IllegalStateException("It was not done.", failure.getCause());
        }
    }
}
