package io.ticketing.lock;

import io.ticketing.client.ReleaseOutcome;
import io.ticketing.protocol.Key;
import java.time.Duration;
import java.util.Optional;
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
 * <p>A server tells a holder nothing unasked. The end of the lease is counted here; a forced release, or the restart of a server that
 * keeps no locks on disk, shows only at the release. Only a store that checks the {@linkplain #fencingToken() fencing token} is safe
 * from a holder that has lost its lock. A lock can still be released after its {@link Locks} were closed.
 */
public final class HeldLock implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HeldLock.class);

    /** Completes when the release is in flight. */
    final CompletableFuture<@Nullable Void> releaseBegun = new CompletableFuture<>();

    private final LockConnection connection;
    private final Scheduler scheduler;
    private final Key key;
    private final long fencingToken;
    private final Duration lease;
    private final LeaseEstimate estimate;
    private final long monotonicEndNanos;
    /** Complete from the moment the holder lets go. */
    private final CompletableFuture<@Nullable Void> closed = new CompletableFuture<>();

    private final CompletableFuture<@Nullable Void> lost = new CompletableFuture<>();

    HeldLock(LockConnection connection, Key key, long fencingToken, Duration lease, LeaseEstimate estimate) {
        this.connection = connection;
        this.scheduler = connection.scheduler;
        this.key = key;
        this.fencingToken = fencingToken;
        this.lease = lease;
        this.estimate = estimate;
        this.monotonicEndNanos = scheduler.nanoTime() + estimate.remaining().toNanos();
    }

    /** The key as it was asked for. */
    public String key() {
        return key.text();
    }

    /**
     * An unsigned 64-bit number, never 0, and higher than the token of every earlier holder. The protected store should refuse a token
     * that is lower than one it has seen.
     */
    public long fencingToken() {
        return fencingToken;
    }

    /** The whole lease: what was asked for, rounded up to seconds. */
    public Duration lease() {
        return lease;
    }

    /**
     * What is left of the lease, or zero once the lock is released or lost. {@link LeaseEstimate} says from when the lease is counted.
     * Time in which the machine is suspended counts, and so does setting its clock forward.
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
        new Alarm(Math.max(0, TimeUnit.NANOSECONDS.convert(before)), () -> scheduler.callBack(action)).start();
        return this;
    }

    /** Runs the action when the lease ends unreleased, or the release finds the lock gone; at once if that has happened. */
    public HeldLock onLost(Runnable action) {
        var unused = lost.thenRun(() -> scheduler.callBack(action));
        new Alarm(0, () -> lost.complete(null)).start();
        return this;
    }

    private long nanosLeft() {
        return estimate.remaining().toNanos();
    }

    /** What is left of the lease if every jump in the time of day since the grant was a clock being set, and not a suspension. */
    long monotonicNanosLeft() {
        return Math.max(0, monotonicEndNanos - scheduler.nanoTime());
    }

    /** Whether the server may still hold this grant, even if {@link #isHeld} is false after a jump in the time of day. */
    boolean mayBeHeld() {
        return !closed.isDone() && monotonicNanosLeft() > 0;
    }

    /**
     * Releases the lock and waits for the server's answer, also on an interrupted thread. Does nothing the second time. If the server
     * cannot be reached within the times of the client's options, that is logged, and the key is free when the lease ends.
     *
     * @throws LockException with {@code LOST} if the lock had ended before. If only a jump in the time of day ended the lease, and the
     *     server confirms the release, nobody else has held the lock and nothing is thrown.
     */
    @Override
    public void close() {
        report(release().join());
    }

    /** As {@link #close()}, without blocking; the future fails where that throws. */
    public CompletableFuture<Void> closeAsync() {
        return release().thenAcceptAsync(this::report, scheduler::callBack);
    }

    /** Releases a grant that no caller has received. */
    void giveBack() {
        var unused = release().thenAccept(ending -> ending.unconfirmed()
                .ifPresent(outcome -> connection.log.write(() -> warnOfUnconfirmed(outcome))));
    }

    /** @param unconfirmed the outcome of the release, if it does not say whether the key is free */
    private record Ending(boolean wasLost, Optional<ReleaseOutcome> unconfirmed) {}

    /** The release is sent after the lease too, because the lease ends a little later at the server. */
    private CompletableFuture<Ending> release() {
        if (!closed.complete(null)) {
            return CompletableFuture.completedFuture(new Ending(false, Optional.empty()));
        }
        boolean hasExpired = monotonicNanosLeft() == 0;
        boolean mayHaveExpired = hasExpired || nanosLeft() == 0;
        if (hasExpired) {
            lost.complete(null);
        }
        CompletableFuture<ReleaseOutcome> release = connection.release(key, fencingToken);
        releaseBegun.complete(null);
        connection.holders.remove(this);
        return release.thenApply(outcome -> {
            Ending ending =
                    switch (outcome.type()) {
                        case RELEASED -> new Ending(hasExpired, Optional.empty());
                        case NOT_CURRENT, OTHER_KEY_SET -> new Ending(true, Optional.empty());
                        case MOVED, REFUSED, UNKNOWN -> new Ending(mayHaveExpired, Optional.of(outcome));
                    };
            if (ending.wasLost()) {
                lost.complete(null);
            }
            return ending;
        });
    }

    private void report(Ending ending) {
        ending.unconfirmed().ifPresent(this::warnOfUnconfirmed);
        if (ending.wasLost()) {
            throw lostException();
        }
    }

    private void warnOfUnconfirmed(ReleaseOutcome outcome) {
        LOG.warn("The release of {} is not confirmed; it is free when its lease ends: {}", this, outcome);
    }

    private LockException lostException() {
        return new LockException(
                LockException.Reason.LOST,
                "The lock " + this + " was lost: its lease of " + lease.toSeconds()
                        + " s ended, it was released by force, or the server restarted. Check the work done under it.");
    }

    @Override
    public String toString() {
        return key + " (token " + Long.toUnsignedString(fencingToken) + ")";
    }

    /**
     * Runs a task when only so much of the lease is left, unless the lock is released before. Timers stop while the machine is
     * suspended, so it looks at the lease each second.
     */
    private final class Alarm {
        private final long leftNanos;
        private final Runnable task;
        private volatile Future<?> timer = new CompletableFuture<Void>();

        Alarm(long leftNanos, Runnable task) {
            this.leftNanos = leftNanos;
            this.task = task;
        }

        void start() {
            lookLater();
            var unused = closed.thenRun(() -> timer.cancel(false));
        }

        private void lookLater() {
            long dueNanos = Math.max(0, nanosLeft() - leftNanos);
            timer = scheduler.after(Math.min(dueNanos, LockRequest.SECOND_NANOS), this::look);
        }

        private void look() {
            if (closed.isDone()) {
                return;
            }
            if (nanosLeft() <= leftNanos) {
                task.run();
            } else {
                lookLater();
            }
        }
    }
}
