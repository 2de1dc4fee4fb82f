package io.ticketing.lock;

import io.ticketing.client.AcquireOutcome;
import io.ticketing.client.WireTap;
import io.ticketing.protocol.Key;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** One acquire on the wire: how old its grant may be, and who gets its outcome. Safe for any thread. */
final class LockRequest implements WireTap {
    static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);

    final Terms terms;
    final LeaseEstimate lease;

    private final LeaseClock clock;
    private final Runnable onResend;
    private final long waitEndNanos;
    /** Null from when the outcome has come. */
    private final AtomicReference<@Nullable CompletableFuture<AcquireOutcome>> receiver;

    private volatile boolean wasSent;
    private volatile boolean hasReply;

    /** What is asked for. */
    record Terms(Key key, int waitSeconds, int leaseSeconds) {
        boolean waits() {
            return waitSeconds > 0;
        }
    }

    LockRequest(Terms terms, PauseWatch pauses, Runnable onResend, CompletableFuture<AcquireOutcome> receiver) {
        this.terms = terms;
        this.clock = pauses.clock;
        this.onResend = onResend;
        this.receiver = new AtomicReference<>(receiver);
        this.waitEndNanos = clock.nanoTime() + terms.waitSeconds() * SECOND_NANOS;
        this.lease = LeaseEstimate.start(pauses, terms.waitSeconds(), terms.leaseSeconds());
    }

    /** False if the outcome has come already. */
    boolean handTo(CompletableFuture<AcquireOutcome> next) {
        return receiver.updateAndGet(now -> now == null ? null : next) != null;
    }

    boolean hasEnded() {
        return receiver.get() == null;
    }

    void end(AcquireOutcome outcome, @Nullable Throwable bug) {
        lease.stop();
        CompletableFuture<AcquireOutcome> last = receiver.getAndSet(null);
        if (last != null) {
            var unused = bug == null ? last.complete(outcome) : last.completeExceptionally(bug);
        }
    }

    /** Whether its latest try was answered: with its outcome, or by a node that does not serve. */
    boolean hasReply() {
        return hasReply;
    }

    boolean isWaitOver() {
        return clock.nanoTime() - waitEndNanos >= 0;
    }

    static int secondsRoundedUp(long nanos) {
        return (int) ((nanos + SECOND_NANOS - 1) / SECOND_NANOS);
    }

    @Override
    public void sent(byte[] frame) {
        lease.sent(frame);
        if (wasSent) {
            onResend.run();
        }
        wasSent = true;
        hasReply = false;
    }

    @Override
    public void received(byte[] frame) {
        hasReply = true;
    }
}
