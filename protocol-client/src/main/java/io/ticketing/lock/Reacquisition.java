package io.ticketing.lock;

import static io.ticketing.lock.LockRequest.SECOND_NANOS;

import io.ticketing.client.AcquireOutcome;
import io.ticketing.client.ConnectionState;
import io.ticketing.client.ReleaseOutcome;
import io.ticketing.client.ReleaseRequest;
import io.ticketing.client.TicketingClient;
import io.ticketing.client.WireTap;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.wire.KeepAliveProbe;
import io.ticketing.wire.SendCondition;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Replaces a grant by queuing an acquire for its key and then releasing it, so that the server hands the key over (row
 * R1 of {@code docs/matrix.md}).
 *
 * <p>A release without a queued acquire would free the key, and no wire confirms that an acquire is queued. So a probe
 * follows the acquire. If the probe is answered first, the server has neither refused nor granted the acquire. The
 * release is then sent, but only on that connection, because the server drops a waiter with its connection. Whenever
 * the client resends the acquire, these steps begin again. They run on the client's I/O thread.
 */
final class Reacquisition implements WireTap {
    private static final int WAIT_SECONDS = 5;

    /** A release is sent only this early in the wait, so that it reaches the server before the wait ends. */
    private static final long RELEASE_WITHIN_NANOS = 3 * SECOND_NANOS;

    private static final ReleaseRequest PROBE = new ReleaseRequest(KeySet.of(KeepAliveProbe.KEY), KeepAliveProbe.TOKEN);

    private final LockConnection connection;
    private final TicketingClient client;
    private final HeldLock old;
    private final LockRequest.Terms terms;
    private final boolean shortens;
    private final Acquirer acquirer;
    private final long startNanos;
    private final LeaseEstimate estimate;
    private final AtomicInteger sentReleases = new AtomicInteger();

    private volatile @Nullable Attempt unanswered;
    private volatile CompletableFuture<?> lastRelease = CompletableFuture.completedFuture(true);
    private volatile boolean isReleased;
    private volatile boolean wasLost;

    private Reacquisition(
            LockConnection connection,
            TicketingClient client,
            HeldLock old,
            LockRequest.Terms terms,
            boolean shortens) {
        this.connection = connection;
        this.client = client;
        this.old = old;
        this.terms = terms;
        this.shortens = shortens;
        this.acquirer = Acquirer.blocking(old.warnings.isOn());
        this.startNanos = connection.clock.nanoTime();
        this.estimate = LeaseEstimate.start(connection.pauses, WAIT_SECONDS, terms.leaseSeconds());
    }

    /** Returns a future that completes with the new lock, or fails with a {@link LockException}. */
    static CompletableFuture<HeldLock> start(LockConnection connection, HeldLock old, int leaseSeconds) {
        Key key = old.releaseRequest().keys().first();
        boolean shortens = leaseSeconds * SECOND_NANOS < old.monotonicNanosLeft();
        if (!shortens) {
            // This comes first, so that closing either refuses this call or waits for its lock.
            old.delaysClosing = true;
            if (connection.isClosing()) {
                return CompletableFuture.failedFuture(Acquisition.failure(key, SharedClient.CLOSED));
            }
        }
        LockRequest.Terms terms = new LockRequest.Terms(key, WAIT_SECONDS, leaseSeconds);
        return connection.client.release(open -> {
            // This request ends soon, so it may use the slots that are reserved for requests without a wait.
            if (connection.slots.take(key, false).cancel(false)) {
                return CompletableFuture.failedFuture(Acquisition.failure(
                        key, LockException.Reason.BUSY, "Too many acquires are in flight. Try again later."));
            }
            return new Reacquisition(connection, open, old, terms, shortens).acquire();
        });
    }

    private CompletableFuture<HeldLock> acquire() {
        return client.acquire(connection.withNewOwner(terms), this)
                .whenComplete((outcome, bug) -> {
                    unanswered = null;
                    estimate.stop();
                    connection.slots.free(terms.key(), false);
                })
                .thenCompose(outcome -> lastRelease.thenApply(ended -> finish(outcome)));
    }

    @Override
    public void sent(byte[] frame) {
        estimate.sent(frame);
        Attempt attempt = new Attempt();
        unanswered = attempt;
        var unused = client.release(PROBE, attempt).thenAccept(outcome -> {
            if (outcome instanceof ReleaseOutcome.NotCurrent && attempt.maySend()) {
                attempt.isQueued = true;
                lastRelease = client.release(old.releaseRequest(), attempt).thenAccept(this::releaseEnded);
            }
        });
    }

    @Override
    public void received(byte[] frame) {
        unanswered = null;
    }

    private void releaseEnded(ReleaseOutcome outcome) {
        if (outcome.showsGrantHasEnded()) {
            isReleased = true;
        }
        if (outcome instanceof ReleaseOutcome.NotCurrent && sentReleases.get() == 1) {
            wasLost = true;
        }
    }

    private HeldLock finish(AcquireOutcome outcome) {
        if (outcome instanceof AcquireOutcome.Granted granted) {
            return granted(granted.fencingToken());
        }
        if (wasLost) {
            throw old.endAsLost();
        }
        if (isReleased) {
            old.endAsReleased();
        }
        if (!(outcome instanceof AcquireOutcome.TimedOut)) {
            throw Acquisition.failure(terms.key(), outcome);
        }
        throw isReleased
                ? failure(LockException.Reason.TIMED_OUT, "Another waiter was first in the queue, and has the key now.")
                : failure(LockException.Reason.REFUSED, "The service answered too slowly. Try again later.");
    }

    private HeldLock granted(long fencingToken) {
        HeldLock next = old.successor(fencingToken, Duration.ofSeconds(terms.leaseSeconds()), estimate, acquirer);
        if (wasLost || sentReleases.get() == 0) {
            next.releaseUnused();
            throw old.endAsLost();
        }
        if (!estimate.isUsable()) {
            // A caller that shortens its lease wants the key to stay locked for the new one.
            if (!shortens) {
                next.releaseUnused();
            }
            old.endAsReleased();
            throw failure(LockException.Reason.UNKNOWN, "The grant arrived too late to use. Ask for a longer lease.");
        }
        next.delaysClosing = !shortens;
        // Closing looks for further locks when the old one ends, so the new one must be known by then.
        connection.holders.add(next);
        old.endAsReplacedBy(next);
        return next;
    }

    private LockException failure(LockException.Reason reason, String why) {
        return Acquisition.failure(terms.key(), reason, why);
    }

    /**
     * One sending of the acquire. It is the tap and the condition of the probe and the release that follow it, so that
     * neither is repeated for an acquire that has been answered or resent.
     */
    private final class Attempt implements WireTap, SendCondition {
        private final ConnectionState sentOn = client.connection();
        private boolean isQueued;

        @Override
        public boolean maySend() {
            return equals(unanswered)
                    && sentOn.equals(client.connection())
                    && connection.clock.nanoTime() - startNanos < RELEASE_WITHIN_NANOS;
        }

        @Override
        public void sent(byte[] frame) {
            if (isQueued) {
                sentReleases.incrementAndGet();
                old.stopHolding();
            }
        }

        @Override
        public void received(byte[] frame) {}
    }
}
