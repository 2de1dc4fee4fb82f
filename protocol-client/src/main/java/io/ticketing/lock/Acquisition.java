package io.ticketing.lock;

import static io.ticketing.lock.LockRequest.SECOND_NANOS;
import static io.ticketing.lock.LockRequest.secondsRoundedUp;

import io.ticketing.client.AcquireOutcome;
import io.ticketing.client.Refusal;
import io.ticketing.net.PolledFuture;
import io.ticketing.protocol.Key;
import io.ticketing.wire.v04.WireLimits;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One caller's wait for a lock. The wait can have any length, and consists of requests that each wait up to 255 whole
 * seconds. The wire protocol cannot cancel a request. A grant that arrives after the caller has given up is therefore
 * released, unless another caller has {@linkplain AbandonedRequests taken over the request}.
 */
final class Acquisition {
    private static final Logger LOG = LoggerFactory.getLogger(Locks.class);
    static final Set<Refusal.Reason> OUTAGES =
            EnumSet.of(Refusal.Reason.NO_CONNECTION, Refusal.Reason.NOT_ACTIVE, Refusal.Reason.NO_LEADER);
    private static final long MAX_REQUEST_NANOS = WireLimits.MAX_WAIT_SECONDS * SECOND_NANOS;
    /**
     * During an outage, a caller with a wait of 0 that is queued in this program, because too many requests are in
     * flight, waits at least this long before it fails. The value equals the client's default {@code connectPatience}.
     */
    private static final long MIN_OUTAGE_NANOS = 2 * SECOND_NANOS;

    private static final Duration MAX_LEASE = Duration.ofSeconds(io.ticketing.wire.v03.WireLimits.MAX_SECONDS);

    /**
     * Completes with the lock, completes empty if the wait ended, or fails with a {@link LockException}. The thread
     * that completes this future must not be blocked.
     */
    final CompletableFuture<Optional<HeldLock>> result;

    /**
     * Completes when {@link #start} has returned. Until then, the starting thread may be the one that has to release
     * an unwanted grant.
     */
    final CompletableFuture<@Nullable Void> started = new CompletableFuture<>();

    private final LockConnection connection;
    private final Key key;
    private final long waitNanos;
    private final int leaseSeconds;
    private final Acquirer acquirer;
    private final long startNanos;

    private volatile boolean hasAskedAfterWait;

    /** Creates an acquisition that has not started yet. */
    Acquisition(LockConnection connection, Key key, Duration wait, Duration lease, Acquirer acquirer) {
        this.connection = connection;
        this.result = new PolledFuture<>(connection.grantPolling);
        this.key = key;
        this.waitNanos = Math.max(0, TimeUnit.NANOSECONDS.convert(wait));
        this.leaseSeconds = secondsRoundedUp(checkedLease(lease).toNanos());
        this.acquirer = acquirer;
        this.startNanos = connection.clock.nanoTime();
    }

    static Duration checkedLease(Duration lease) {
        if (lease.isNegative() || lease.isZero() || lease.compareTo(MAX_LEASE) > 0) {
            throw new IllegalArgumentException("A lease must be positive and at most " + MAX_LEASE.toSeconds()
                    + " seconds, but is " + lease + ".");
        }
        return lease;
    }

    /**
     * Starts to acquire the lock. In two cases the first request has a wait of 0, and only asks whether the key is
     * free: if the caller's wait is under a second and could end before any reply, and if a waiting request could not
     * be sent yet because the waiters for other keys use up the limit of requests in flight.
     */
    void start() {
        try {
            if (!connection.admit(this)) {
                refuseAsClosed();
            } else if (waitNanos < SECOND_NANOS || connection.slots.isFilledByOtherKeys(key)) {
                askIfFree(waitNanos == 0);
            } else {
                queue(waitNanos);
            }
        } finally {
            started.complete(null);
        }
    }

    void refuseAsClosed() {
        result.completeExceptionally(failure(key, SharedClient.CLOSED));
    }

    /** Ends the wait because the caller has given up, and releases the lock if it has just been granted. */
    void abandon() {
        result.complete(Optional.empty());
        var unused = result.thenAccept(held -> held.ifPresent(HeldLock::releaseUnused));
    }

    private long leftNanos() {
        return waitNanos - (connection.clock.nanoTime() - startNanos);
    }

    private void askIfFree(boolean isLast) {
        CompletableFuture<AcquireOutcome> outcome = new CompletableFuture<>();
        LockRequest.Terms terms = new LockRequest.Terms(key, 0, leaseSeconds);
        CompletableFuture<@Nullable Void> slot = connection.slots.take(key, false);
        if (!slot.isDone()) {
            leaveInOutage(slot, Math.max(leftNanos(), MIN_OUTAGE_NANOS));
        }
        inSlot(slot, () -> follow(connection.send(terms, outcome), outcome, isLast, false));
    }

    /**
     * Fails a request with a wait of 0 that is still queued in this program after this time, but only during an outage.
     * While the service is available, that queue moves quickly, and only the server knows whether the key is free.
     */
    private void leaveInOutage(CompletableFuture<?> slot, long afterNanos) {
        Future<?> timer = connection.scheduler.after(afterNanos, () -> {
            if (connection.isServiceAvailable()) {
                leaveInOutage(slot, SECOND_NANOS);
            } else if (slot.cancel(false)) {
                refuseAsUnavailable();
            }
        });
        var unused = slot.whenComplete((turn, cancelled) -> timer.cancel(false));
    }

    private void queue(long leftNanos) {
        CompletableFuture<AcquireOutcome> outcome = new CompletableFuture<>();
        Optional<LockRequest> takenOver = connection.abandoned.takeOver(termsFor(leftNanos), outcome);
        if (takenOver.isPresent()) {
            followWaiting(takenOver.get(), outcome, leftNanos, true);
            return;
        }
        CompletableFuture<@Nullable Void> slot = connection.slots.take(key, true);
        if (slot.isDone()) {
            sendWaiting(leftNanos, outcome);
        } else {
            Future<?> timer = connection.scheduler.after(leftNanos, () -> endWaitForSlot(slot));
            var unused = slot.whenComplete((turn, cancelled) -> timer.cancel(false));
            inSlot(slot, () -> sendWaiting(Math.max(1, leftNanos()), outcome));
        }
    }

    private void inSlot(CompletableFuture<@Nullable Void> slot, Runnable send) {
        var unusedLeaving = result.whenComplete((held, failure) -> slot.cancel(false));
        var unusedSending = slot.thenRun(send).exceptionally(bug -> slot.isCancelled() ? null : failWith(bug));
    }

    private void endWaitForSlot(CompletableFuture<?> slot) {
        if (!slot.cancel(false)) {
            return;
        }
        if (connection.isServiceAvailable()) {
            result.complete(Optional.empty());
        } else {
            refuseAsUnavailable();
        }
    }

    private void refuseAsUnavailable() {
        result.completeExceptionally(failure(
                key,
                LockException.Reason.REFUSED,
                "The service was unavailable when the wait ended. Try again later."));
    }

    private LockRequest.Terms termsFor(long leftNanos) {
        return new LockRequest.Terms(key, secondsRoundedUp(Math.min(leftNanos, MAX_REQUEST_NANOS)), leaseSeconds);
    }

    private void sendWaiting(long leftNanos, CompletableFuture<AcquireOutcome> outcome) {
        followWaiting(connection.send(termsFor(leftNanos), outcome), outcome, leftNanos, false);
    }

    private void followWaiting(
            LockRequest request, CompletableFuture<AcquireOutcome> outcome, long leftNanos, boolean isTakenOver) {
        boolean isLast = leftNanos <= MAX_REQUEST_NANOS;
        follow(request, outcome, isLast, isTakenOver);
        if (isLast && leftNanos % SECOND_NANOS != 0) {
            Future<?> timer = connection.scheduler.after(leftNanos, () -> endWait(request));
            var unused = result.whenComplete((held, failure) -> timer.cancel(false));
        }
    }

    /**
     * Ends the caller's wait if the request is in the key's queue at the server. If the service is unavailable, the
     * request is left to fail by itself, so that the caller gets the real reason.
     */
    private void endWait(LockRequest request) {
        if (connection.isConnected() && !request.hasReply() && !request.hasEnded()) {
            result.complete(Optional.empty());
        }
    }

    /**
     * Handles the request's outcome when it arrives. A request that was taken over from an earlier caller can end
     * before this caller's wait does, so this caller may then send a new request.
     */
    private void follow(
            LockRequest request, CompletableFuture<AcquireOutcome> outcome, boolean isLast, boolean isTakenOver) {
        var unusedLeaving = result.whenComplete((held, failure) -> connection.abandoned.add(request));
        var unused = outcome.thenAccept(
                        answer -> answered(request, answer, isTakenOver || shouldRetry(request, answer, isLast)))
                .exceptionally(this::failWith);
    }

    private @Nullable Void failWith(Throwable bug) {
        result.completeExceptionally(bug);
        return null;
    }

    /**
     * Returns whether to send another request. A refusal before the end of the request's wait is final, because it
     * means that the client's options forbid retries.
     */
    private static boolean shouldRetry(LockRequest request, AcquireOutcome outcome, boolean isLast) {
        if (outcome instanceof AcquireOutcome.Refused refused) {
            return !isLast && OUTAGES.contains(refused.refusal().reason()) && request.isWaitOver();
        }
        return (outcome instanceof AcquireOutcome.TimedOut && !isLast) || outcome instanceof AcquireOutcome.Unknown;
    }

    private void answered(LockRequest request, AcquireOutcome outcome, boolean mayAskAgain) {
        long leftNanos = leftNanos();
        if (outcome instanceof AcquireOutcome.Granted granted) {
            granted(granted.fencingToken(), request.lease);
        } else if (mayAskAgain && leftNanos > 0 && !result.isDone()) {
            queue(leftNanos);
        } else if (outcome instanceof AcquireOutcome.TimedOut) {
            result.complete(Optional.empty());
        } else {
            result.completeExceptionally(failure(key, outcome));
        }
    }

    private void granted(long fencingToken, LeaseEstimate estimate) {
        HeldLock held =
                new HeldLock(connection, key, fencingToken, Duration.ofSeconds(leaseSeconds), estimate, acquirer);
        if (!estimate.isUsable()) {
            held.releaseUnused();
            replaceStale(held);
            return;
        }
        connection.holders.add(held);
        if (!result.complete(Optional.of(held))) {
            held.releaseUnused();
        }
    }

    /**
     * Requests the lock again after a grant that was too old to use. If the caller's wait is over, one more request
     * with a wait of 0 is sent, because a timeout would wrongly suggest that another client holds the key.
     */
    private void replaceStale(HeldLock stale) {
        if (result.isDone()) {
            return;
        }
        connection.log.write(() -> LOG.warn(
                "The grant of {} may have used up most of its lease of {} s before it arrived, because this program was paused or"
                        + " the reply was slow. It is released unused.",
                stale,
                leaseSeconds));
        long leftNanos = leftNanos();
        if (leftNanos > 0) {
            queue(leftNanos);
        } else if (!hasAskedAfterWait) {
            hasAskedAfterWait = true;
            askIfFree(true);
        } else {
            result.completeExceptionally(failure(
                    key,
                    LockException.Reason.REFUSED,
                    "The grants arrived too late to use with a lease of " + leaseSeconds
                            + " s. Ask for a longer lease."));
        }
    }

    static LockException failure(Key key, AcquireOutcome outcome) {
        return switch (outcome.type()) {
            case BUSY ->
                failure(key, LockException.Reason.BUSY, "The key's queue or the server is full. Try again later.");
            case UNKNOWN ->
                failure(
                        key,
                        LockException.Reason.UNKNOWN,
                        // The cause comes last, because it may end with a system's message that has no full stop.
                        "The key may stay held until the lease ends. " + ((AcquireOutcome.Unknown) outcome).what());
            case MOVED ->
                failure(
                        key,
                        LockException.Reason.REFUSED,
                        "The leader is " + ((AcquireOutcome.Moved) outcome).leader()
                                + ", but no given address has led to it. Connect with the addresses of all nodes.");
            case REFUSED ->
                failure(
                        key,
                        LockException.Reason.REFUSED,
                        ((AcquireOutcome.Refused) outcome).refusal().sentence());
            case GRANTED, TIMED_OUT -> throw new IllegalArgumentException(outcome + " is not a failure.");
        };
    }

    LockException timedOut() {
        return failure(
                key,
                LockException.Reason.TIMED_OUT,
                "The wait of " + TimeUnit.NANOSECONDS.toMillis(waitNanos)
                        + " ms ended. Wait longer, or try again later.");
    }

    static LockException failure(Key key, LockException.Reason reason, String why) {
        return new LockException(reason, "The lock " + key + " was not acquired. " + why);
    }
}
