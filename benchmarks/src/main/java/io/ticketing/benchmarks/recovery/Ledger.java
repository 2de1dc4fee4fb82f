package io.ticketing.benchmarks.recovery;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/** Counts what happens to the workers of a {@link HoldingLoad}, and checks their grants. This class is thread-safe. */
final class Ledger {
    private final LongSupplier nanoTime;
    private final int[] holders = new int[HoldingLoad.KEYS];
    private final long[] tokens = new long[HoldingLoad.KEYS];
    private final long[] grants = new long[HoldingLoad.KEYS];
    private final Map<String, Integer> failures = new TreeMap<>();
    private CompletableFuture<Long> nextGrant = new CompletableFuture<>();
    private long lastGrantNanos;
    private long longestGapNanos;
    private boolean hasGranted;
    private long operations;
    private long timeOuts;
    private long secondHolders;
    private long staleTokens;

    Ledger(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    synchronized void granted(int key, long fencingToken) {
        secondHolders += holders[key] > 0 ? 1 : 0;
        staleTokens += Long.compareUnsigned(fencingToken, tokens[key]) <= 0 ? 1 : 0;
        holders[key]++;
        grants[key]++;
        tokens[key] = fencingToken;
        long nowNanos = nanoTime.getAsLong();
        longestGapNanos = hasGranted ? Math.max(longestGapNanos, nowNanos - lastGrantNanos) : 0;
        hasGranted = true;
        lastGrantNanos = nowNanos;
        nextGrant.complete(nowNanos);
    }

    /** Ends a hold. A worker reports this before it sends the release. */
    synchronized void releasing(int key) {
        holders[key]--;
    }

    synchronized void released() {
        operations++;
    }

    synchronized void timedOut() {
        timeOuts++;
    }

    synchronized void failed(String reason) {
        failures.merge(reason, 1, Integer::sum);
    }

    /** Returns the time of the first grant from now on. Only the future of the latest call is completed. */
    synchronized CompletableFuture<Long> nextGrantNanos() {
        nextGrant = new CompletableFuture<>();
        return nextGrant;
    }

    /** Returns how often each key has been granted. */
    synchronized long[] grants() {
        return grants.clone();
    }

    synchronized Tally tally() {
        return new Tally(
                operations, timeOuts, new TreeMap<>(failures), longestGapNanos / 1e9, secondHolders, staleTokens);
    }
}
