package io.ticketing.lock;

import io.ticketing.client.AcquireOutcome;
import io.ticketing.client.WireTap;
import io.ticketing.protocol.Key;
import io.ticketing.wire.v04.WireLimits;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * One wait for a lock, of any length, made of requests that wait whole seconds and 255 at most. The wire cannot take a request back, so
 * a grant that comes after the caller has left is released.
 */
final class Acquisition implements WireTap {
    private static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long LONGEST_REQUEST_NANOS = WireLimits.MAX_WAIT_SECONDS * SECOND_NANOS;
    private static final Duration LONGEST_LEASE = Duration.ofSeconds(io.ticketing.wire.v03.WireLimits.MAX_SECONDS);
    /** A reply does not say when a waiter was granted; this much is allowed for its way. */
    private static final long TRANSIT_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    /** Empty when the wait ended; fails with a {@link LockException}. Completes on a thread that must not be held up. */
    final CompletableFuture<Optional<HeldLock>> result = new CompletableFuture<>();

    private final LockConnection connection;
    private final Scheduler scheduler;
    private final Key key;
    private final long waitNanos;
    private final int leaseSeconds;
    private final long startNanos;
    private volatile long sentNanos;
    private volatile boolean isSent;

    Acquisition(LockConnection connection, Scheduler scheduler, Key key, Duration wait, Duration lease) {
        this.connection = connection;
        this.scheduler = scheduler;
        this.key = key;
        this.waitNanos = Math.max(0, TimeUnit.NANOSECONDS.convert(wait));
        this.leaseSeconds = secondsRoundedUp(checkedLease(lease).toNanos());
        this.startNanos = scheduler.nanoTime();
    }

    static Duration checkedLease(Duration lease) {
        if (lease.isNegative() || lease.isZero() || lease.compareTo(LONGEST_LEASE) > 0) {
            throw new IllegalArgumentException(
                    "A lease is above 0 and at most " + LONGEST_LEASE.toSeconds() + " seconds, not " + lease + ".");
        }
        return lease;
    }

    /** A wait under a second may be over before any reply, so it first asks whether the key is free. */
    void start() {
        if (waitNanos < SECOND_NANOS) {
            request(0, waitNanos == 0);
        } else {
            queue(waitNanos);
        }
    }

    /** The caller has left, whether before the grant or just after it. */
    void abandon() {
        result.complete(Optional.empty());
        var unused = result.thenAccept(held -> held.ifPresent(Acquisition::giveBack));
    }

    private static void giveBack(HeldLock held) {
        var unused = held.release();
    }

    private void queue(long leftNanos) {
        boolean isLast = leftNanos <= LONGEST_REQUEST_NANOS;
        if (isLast && leftNanos % SECOND_NANOS != 0) {
            Future<?> timer = scheduler.after(leftNanos, this::endWait);
            var unused = result.whenComplete((held, failure) -> timer.cancel(false));
        }
        request(secondsRoundedUp(Math.min(leftNanos, LONGEST_REQUEST_NANOS)), isLast);
    }

    /** A request that never left ends by itself, and says why. */
    private void endWait() {
        if (isSent) {
            result.complete(Optional.empty());
        }
    }

    private void request(int waitSeconds, boolean isLast) {
        isSent = false;
        var unused = connection
                .acquire(key, waitSeconds, leaseSeconds, this)
                .thenAccept(outcome -> answered(outcome, waitSeconds, isLast))
                .exceptionally(bug -> {
                    result.completeExceptionally(bug);
                    return null;
                });
    }

    private void answered(AcquireOutcome outcome, int waitSeconds, boolean isLast) {
        long leftNanos = waitNanos - (scheduler.nanoTime() - startNanos);
        boolean isTimedOut = outcome instanceof AcquireOutcome.TimedOut;
        boolean isWorthAnother = (isTimedOut && !isLast) || outcome instanceof AcquireOutcome.Unknown;
        if (outcome instanceof AcquireOutcome.Granted granted) {
            granted(granted.fencingToken(), waitSeconds);
        } else if (isWorthAnother && leftNanos > 0 && !result.isDone()) {
            queue(leftNanos);
        } else if (isTimedOut) {
            result.complete(Optional.empty());
        } else {
            result.completeExceptionally(failure(outcome));
        }
    }

    /** It was not granted after its wait had ended, however late this program, which may have been paused, hears of it. */
    private void granted(long fencingToken, int waitSeconds) {
        long queuedNanos =
                Math.min(Math.max(0, scheduler.nanoTime() - sentNanos - TRANSIT_NANOS), waitSeconds * SECOND_NANOS);
        HeldLock held = new HeldLock(
                connection, scheduler, key, fencingToken, Duration.ofSeconds(leaseSeconds), sentNanos + queuedNanos);
        if (!result.complete(Optional.of(held))) {
            giveBack(held);
        }
    }

    private LockException failure(AcquireOutcome outcome) {
        return switch (outcome.type()) {
            case BUSY -> failure(LockException.Reason.BUSY, "Its queue or the server is full. Try again later.");
            case UNKNOWN ->
                failure(
                        LockException.Reason.UNKNOWN,
                        ((AcquireOutcome.Unknown) outcome).what() + " It may stay taken for one lease.");
            case MOVED ->
                failure(
                        LockException.Reason.REFUSED,
                        "The leader is " + ((AcquireOutcome.Moved) outcome).leader()
                                + ". Connect with the addresses of all nodes.");
            case REFUSED ->
                failure(
                        LockException.Reason.REFUSED,
                        ((AcquireOutcome.Refused) outcome).refusal().sentence());
            case GRANTED, TIMED_OUT -> throw new IllegalArgumentException(outcome + " is no failure.");
        };
    }

    LockException timedOut() {
        return failure(
                LockException.Reason.TIMED_OUT,
                "The wait of " + TimeUnit.NANOSECONDS.toMillis(waitNanos)
                        + " ms ended. Wait longer, or try again later.");
    }

    private LockException failure(LockException.Reason reason, String why) {
        return new LockException(reason, "The lock " + key + " was not acquired. " + why);
    }

    private static int secondsRoundedUp(long nanos) {
        return (int) ((nanos + SECOND_NANOS - 1) / SECOND_NANOS);
    }

    @Override
    public void sent(byte[] frame) {
        sentNanos = scheduler.nanoTime();
        isSent = true;
    }

    @Override
    public void received(byte[] frame) {
        // The outcome tells all.
    }
}
