package io.ticketing.server.raft;

import io.ticketing.server.raft.RaftStatus.Follower;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Tells a leader whether its silent majority is only writing. A follower gets no heartbeat while it writes entries, so a
 * disk that turns slow looks like a lost follower, unless the leader asks. This class is not thread-safe.
 */
final class PendingWriteMeter {
    private static final CompletableFuture<Long> NONE = CompletableFuture.completedFuture(0L);

    private final long suspiciousMillis;
    private final Supplier<CompletableFuture<Boolean>> askIfFollowed;
    private CompletableFuture<Long> question = NONE;
    private long writingNanos;

    /**
     * Creates the meter.
     *
     * @param suspiciousMillis the silence after which the leader asks
     * @param askIfFollowed asks without blocking whether a majority still follows this node
     */
    PendingWriteMeter(long suspiciousMillis, Supplier<CompletableFuture<Boolean>> askIfFollowed) {
        this.suspiciousMillis = suspiciousMillis;
        this.askIfFollowed = askIfFollowed;
    }

    /**
     * Returns for how long the majority is known to have been writing, or 0. Call it again and again.
     *
     * @param needed how many followers make a majority with the leader
     */
    long nanos(RaftStatus own, int needed) {
        long silentMillis = own.followers().stream()
                .mapToLong(Follower::sinceContactMillis)
                .sorted()
                .limit(needed)
                .max()
                .orElse(0);
        if (silentMillis < suspiciousMillis) {
            question = NONE;
            writingNanos = 0;
        } else if (question.isDone()) {
            writingNanos = question.join();
            question = askIfFollowed
                    .get()
                    .thenApply(isFollowed -> isFollowed ? TimeUnit.MILLISECONDS.toNanos(silentMillis) : 0);
        }
        return writingNanos;
    }
}
