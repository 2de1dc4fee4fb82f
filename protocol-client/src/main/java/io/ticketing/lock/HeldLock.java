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
 * A granted lock, which lasts until it is released or lost. Any thread may use and close it. Callbacks run at most
 * once, on threads of the library, and may block.
 *
 * <p>The server never notifies a holder. This class tracks the end of the lease locally. A forced release, or the
 * restart of a server that keeps no locks on disk, is detected only when you release the lock. Only a store that checks
 * the {@linkplain #fencingToken() fencing token} is safe from a holder that has lost its lock. A lock can still be
 * released after its {@link Locks} instance was closed.
 */
public final class HeldLock implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HeldLock.class);

    /** Completes when the release request has been passed to the client. */
    final CompletableFuture<@Nullable Void> releaseBegun = new CompletableFuture<>();

    private final LockConnection connection;
    private final Scheduler scheduler;
    private final Key key;
    private final long fencingToken;
    private final Duration lease;
    private final LeaseEstimate estimate;
    private final long monotonicEndNanos;
    /** Completes when the holder starts to release the lock. */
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

    /** Returns the key that was requested. */
    public String key() {
        return key.text();
    }

    /**
     * Returns the fencing token: an unsigned 64-bit number that is never 0 and is higher than the token of every
     * earlier holder. The protected store should refuse a token that is lower than one it has seen.
     */
    public long fencingToken() {
        return fencingToken;
    }

    /** Returns the full length of the lease, which is the requested length rounded up to seconds. */
    public Duration lease() {
        return lease;
    }

    /**
     * Returns the remaining lease, or zero once the lock is released or lost. {@link LeaseEstimate} explains when the
     * lease is assumed to start. Time in which the machine is suspended counts as elapsed, and so does setting its
     * clock forward.
     */
    public Duration remainingLease() {
        return Duration.ofNanos(closed.isDone() ? 0 : nanosLeft());
    }

    /** Returns whether some {@linkplain #remainingLease() lease remains}. It does not contact the server. */
    public boolean isHeld() {
        return !remainingLease().isZero();
    }

    /**
     * Runs the action this long before the lease ends, or at once if less time remains. The action does not run if the
     * lock is released first.
     *
     * @return this lock
     */
    public HeldLock onLeaseEnding(Duration before, Runnable action) {
        new Alarm(Math.max(0, TimeUnit.NANOSECONDS.convert(before)), () -> scheduler.callBack(action)).start();
        return this;
    }

    /**
     * Runs the action when the lease ends without a release, or when the release finds that the lock was lost. If that
     * has already happened, the action runs at once.
     *
     * @return this lock
     */
    public HeldLock onLost(Runnable action) {
        var unused = lost.thenRun(() -> scheduler.callBack(action));
        new Alarm(0, () -> lost.complete(null)).start();
        return this;
    }

    private long nanosLeft() {
        return estimate.remaining().toNanos();
    }

    /**
     * Returns the remaining lease by the monotonic clock, which is correct if the machine was not suspended since the
     * grant.
     */
    long monotonicNanosLeft() {
        return Math.max(0, monotonicEndNanos - scheduler.nanoTime());
    }

    /**
     * Returns whether the server may still hold this grant, even if {@link #isHeld} is false after a jump of the wall
     * clock.
     */
    boolean mayBeHeld() {
        return !closed.isDone() && monotonicNanosLeft() > 0;
    }

    /**
     * Releases the lock and waits for the server's answer, even on an interrupted thread. A second call does nothing.
     * If the server cannot be reached within the timeouts of the client's options, a warning is logged, and the key
     * becomes free when the lease ends.
     *
     * @throws LockException with {@code LOST} if the lock had already ended. Nothing is thrown if the lease only seemed
     *     to end because the wall clock jumped and the server confirms the release, because then nobody else has held
     *     the lock.
     */
    @Override
    public void close() {
        report(release().join());
    }

    /**
     * Releases the lock like {@link #close()}, but without blocking. The future fails in the cases in which
     * {@code close} throws.
     */
    public CompletableFuture<Void> closeAsync() {
        return release().thenAcceptAsync(this::report, scheduler::callBack);
    }

    /** Releases a grant that no caller has received. */
    void releaseUnused() {
        var unused = release().thenAccept(ending -> ending.unconfirmed()
                .ifPresent(outcome -> connection.log.write(() -> warnOfUnconfirmed(outcome))));
    }

    /**
     * The result of releasing the lock.
     *
     * @param unconfirmed the outcome of the release, if it leaves open whether the key is free
     */
    private record Ending(boolean wasLost, Optional<ReleaseOutcome> unconfirmed) {}

    /**
     * Sends the release, even if the lease has already ended by the local estimate, because the lease ends slightly
     * later on the server.
     */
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
        LOG.warn(
                "The release of {} is not confirmed. The key is free at the latest when the lease ends. Outcome: {}",
                this,
                outcome);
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
     * Runs a task when the remaining lease drops to a given time, unless the lock is released first. It checks the
     * lease every second, because timers stop while the machine is suspended.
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
