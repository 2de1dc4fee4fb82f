package io.ticketing.lock;

import io.ticketing.protocol.Key;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A lock from its grant until it is released or lost. Any thread may use and close it. Callbacks run at most once, on threads of the
 * library, and may block.
 *
 * <p>A server tells a holder nothing unasked. The end of the lease is counted here; a forced release, or the restart of a server in
 * single mode, shows only at the release. Only the {@linkplain #fencingToken() fencing token} protects against a lease that ended and a
 * forced release. It does not against that restart, after which tokens count from 1 again: that takes a cluster.
 */
public final class HeldLock implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HeldLock.class);

    private final LockConnection connection;
    private final Scheduler scheduler;
    private final Key key;
    private final long fencingToken;
    private final Duration lease;
    private final long endNanos;
    /** Complete from the moment the holder lets go. */
    private final CompletableFuture<@Nullable Void> closed = new CompletableFuture<>();

    private final CompletableFuture<@Nullable Void> lost = new CompletableFuture<>();

    HeldLock(
            LockConnection connection,
            Scheduler scheduler,
            Key key,
            long fencingToken,
            Duration lease,
            long startNanos) {
        this.connection = connection;
        this.scheduler = scheduler;
        this.key = key;
        this.fencingToken = fencingToken;
        this.lease = lease;
        this.endNanos = startNanos + lease.toNanos();
    }

    /** The key as it was asked for. */
    public String key() {
        return key.text();
    }

    /**
     * Unsigned, never 0, higher than that of every earlier holder in this cluster, or since this single server started: what is
     * protected should refuse a lower one than it has seen.
     */
    public long fencingToken() {
        return fencingToken;
    }

    /** The whole lease: what was asked for, rounded up to seconds. */
    public Duration lease() {
        return lease;
    }

    /**
     * What is left of the lease by this machine's monotonic clock; zero once released or lost. It counts from when the request was
     * sent, or after a wait from 250 ms before the grant arrived; so it is too long if such a grant was longer on its way.
     */
    public Duration remainingLease() {
        return Duration.ofNanos(closed.isDone() ? 0 : nanosLeft());
    }

    /** Whether some {@linkplain #remainingLease() lease remains}. Does not ask the server. */
    public boolean isHeld() {
        return !remainingLease().isZero();
    }

    /** Runs the action this long before the lease ends, at once if less is left; not if the lock is released before. */
    public HeldLock onLeaseEnding(Duration before, Runnable action) {
        unlessClosedWithin(nanosLeft() - TimeUnit.NANOSECONDS.convert(before), () -> scheduler.callBack(action));
        return this;
    }

    /** Runs the action when the lease ends unreleased, or the release finds the lock gone; at once if that has happened. */
    public HeldLock onLost(Runnable action) {
        var unused = lost.thenRun(() -> scheduler.callBack(action));
        unlessClosedWithin(nanosLeft(), () -> lost.complete(null));
        return this;
    }

    private void unlessClosedWithin(long nanos, Runnable task) {
        Future<?> timer = scheduler.after(Math.max(0, nanos), () -> {
            if (!closed.isDone()) {
                task.run();
            }
        });
        var unused = closed.thenRun(() -> timer.cancel(false));
    }

    private long nanosLeft() {
        return Math.max(0, endNanos - scheduler.nanoTime());
    }

    /**
     * Releases the lock and waits for the server's answer, also on an interrupted thread. Does nothing the second time. If the server
     * cannot be reached within the times of the client's options, that is logged, and the key is free when the lease ends.
     *
     * @throws LockException with {@code LOST} if the lock had ended before
     */
    @Override
    public void close() {
        if (!release().join()) {
            throw lostException();
        }
    }

    /** As {@link #close()}, without blocking; the future fails where that throws. */
    public CompletableFuture<Void> closeAsync() {
        return release()
                .thenAcceptAsync(
                        wasKept -> {
                            if (!wasKept) {
                                throw lostException();
                            }
                        },
                        scheduler::callBack);
    }

    /** False if this call finds the lock lost. It is sent after the lease too, which ends a little later at the server. */
    CompletableFuture<Boolean> release() {
        if (!closed.complete(null)) {
            return CompletableFuture.completedFuture(true);
        }
        if (nanosLeft() == 0) {
            lost.complete(null);
        }
        return connection.release(key, fencingToken).thenApply(outcome -> {
            boolean wasLost =
                    switch (outcome.type()) {
                        case RELEASED -> false;
                        case NOT_CURRENT, OTHER_KEY_SET -> true;
                        case MOVED, REFUSED, UNKNOWN -> {
                            LOG.warn(
                                    "The release of {} is not confirmed; it is free when its lease ends: {}",
                                    this,
                                    outcome);
                            yield false;
                        }
                    };
            if (wasLost) {
                lost.complete(null);
            }
            return !lost.isDone();
        });
    }

    LockException lostException() {
        return new LockException(
                LockException.Reason.LOST,
                "The lock " + this + " was lost: its lease of " + lease.toSeconds()
                        + " s ended, it was released by force, or the server restarted. Check the work done under it.");
    }

    @Override
    public String toString() {
        return key + " (token " + Long.toUnsignedString(fencingToken) + ")";
    }
}
