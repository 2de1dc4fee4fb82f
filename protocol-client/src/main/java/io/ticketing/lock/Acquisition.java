package io.ticketing.lock;

import static io.ticketing.lock.LockRequest.SECOND_NANOS;
import static io.ticketing.lock.LockRequest.secondsRoundedUp;

import io.ticketing.client.AcquireOutcome;
import io.ticketing.protocol.Key;
import io.ticketing.wire.v04.WireLimits;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * One wait for a lock, of any length, made of requests that wait whole seconds and 255 at most. The wire cannot take a request back, so
 * a grant that comes after the caller has left is released, unless another has {@linkplain AbandonedRequests taken its place}.
 */
final class Acquisition {
    private static final long LONGEST_REQUEST_NANOS = WireLimits.MAX_WAIT_SECONDS * SECOND_NANOS;
    private static final Duration LONGEST_LEASE = Duration.ofSeconds(io.ticketing.wire.v03.WireLimits.MAX_SECONDS);

    /** Empty when the wait ended; fails with a {@link LockException}. Completes on a thread that must not be held up. */
    final CompletableFuture<Optional<HeldLock>> result = new CompletableFuture<>();

    private final LockConnection connection;
    private final Scheduler scheduler;
    private final Key key;
    private final long waitNanos;
    private final int leaseSeconds;
    private final long startNanos;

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
            var unused = request(0, waitNanos == 0);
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
        LockRequest request = request(secondsRoundedUp(Math.min(leftNanos, LONGEST_REQUEST_NANOS)), isLast);
        if (isLast && leftNanos % SECOND_NANOS != 0) {
            Future<?> timer = scheduler.after(leftNanos, () -> endWait(request));
            var unused = result.whenComplete((held, failure) -> timer.cancel(false));
        }
    }

    /** A request that waits for the service, not for the key, ends by itself and says why. */
    private void endWait(LockRequest request) {
        if (connection.isConnected() && !request.hasReply() && !request.hasEnded()) {
            result.complete(Optional.empty());
        }
    }

    private LockRequest request(int waitSeconds, boolean isLast) {
        LockRequest.Terms terms = new LockRequest.Terms(key, waitSeconds, leaseSeconds);
        CompletableFuture<AcquireOutcome> outcome = new CompletableFuture<>();
        Optional<LockRequest> takenOver = connection.abandoned.takeOver(terms, outcome);
        LockRequest request = takenOver.orElseGet(() -> send(terms, outcome));
        var unusedLeaving = result.whenComplete((held, failure) -> connection.abandoned.add(request));
        var unused = outcome.thenAccept(
                        answer -> answered(request, answer, takenOver.isPresent() || isWorthAnother(answer, isLast)))
                .exceptionally(bug -> {
                    result.completeExceptionally(bug);
                    return null;
                });
        return request;
    }

    private LockRequest send(LockRequest.Terms terms, CompletableFuture<AcquireOutcome> outcome) {
        LockRequest request = new LockRequest(terms, scheduler, outcome);
        connection.send(request);
        return request;
    }

    private static boolean isWorthAnother(AcquireOutcome outcome, boolean isLast) {
        return (outcome instanceof AcquireOutcome.TimedOut && !isLast) || outcome instanceof AcquireOutcome.Unknown;
    }

    /** @param mayAskAgain always after a request that was taken over, whose time began before this wait */
    private void answered(LockRequest request, AcquireOutcome outcome, boolean mayAskAgain) {
        long leftNanos = waitNanos - (scheduler.nanoTime() - startNanos);
        if (outcome instanceof AcquireOutcome.Granted granted) {
            granted(granted.fencingToken(), request.leaseStartNanos());
        } else if (mayAskAgain && leftNanos > 0 && !result.isDone()) {
            queue(leftNanos);
        } else if (outcome instanceof AcquireOutcome.TimedOut) {
            result.complete(Optional.empty());
        } else {
            result.completeExceptionally(failure(outcome));
        }
    }

    private void granted(long fencingToken, long leaseStartNanos) {
        HeldLock held = new HeldLock(
                connection, scheduler, key, fencingToken, Duration.ofSeconds(leaseSeconds), leaseStartNanos);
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
}
