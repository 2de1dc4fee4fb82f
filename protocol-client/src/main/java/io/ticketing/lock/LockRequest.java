package io.ticketing.lock;

import io.ticketing.client.AcquireOutcome;
import io.ticketing.client.WireTap;
import io.ticketing.protocol.Key;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** One acquire on the wire: when it was sent, and who gets its outcome. Any thread. */
final class LockRequest implements WireTap {
    static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** A reply does not say when a waiter was granted; this much is allowed for its way. */
    private static final long TRANSIT_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    final Terms terms;

    private final Scheduler scheduler;
    private final long waitEndNanos;
    /** Null from when the outcome has come. */
    private final AtomicReference<@Nullable CompletableFuture<AcquireOutcome>> receiver;

    private volatile long sentNanos;
    private volatile boolean hasReply;

    /** What is asked for. */
    record Terms(Key key, int waitSeconds, int leaseSeconds) {}

    LockRequest(Terms terms, Scheduler scheduler, CompletableFuture<AcquireOutcome> receiver) {
        this.terms = terms;
        this.scheduler = scheduler;
        this.receiver = new AtomicReference<>(receiver);
        this.waitEndNanos = scheduler.nanoTime() + terms.waitSeconds() * SECOND_NANOS;
    }

    /** False if the outcome has come already. */
    boolean handTo(CompletableFuture<AcquireOutcome> next) {
        return receiver.updateAndGet(now -> now == null ? null : next) != null;
    }

    boolean hasEnded() {
        return receiver.get() == null;
    }

    void end(AcquireOutcome outcome, @Nullable Throwable bug) {
        CompletableFuture<AcquireOutcome> last = receiver.getAndSet(null);
        if (last != null) {
            var unused = bug == null ? last.complete(outcome) : last.completeExceptionally(bug);
        }
    }

    /** Whether its latest try was answered: with its outcome, or by a node that does not serve. */
    boolean hasReply() {
        return hasReply;
    }

    /**
     * Of a grant that has just come. It was not made after the wait of the latest try had ended, however late this program, which
     * may have been paused, hears of it.
     */
    long leaseStartNanos() {
        long sent = sentNanos;
        long longestNanos = secondsRoundedUp(Math.max(0, waitEndNanos - sent)) * SECOND_NANOS;
        return sent + Math.min(Math.max(0, scheduler.nanoTime() - sent - TRANSIT_NANOS), longestNanos);
    }

    static int secondsRoundedUp(long nanos) {
        return (int) ((nanos + SECOND_NANOS - 1) / SECOND_NANOS);
    }

    @Override
    public void sent(byte[] frame) {
        sentNanos = scheduler.nanoTime();
        hasReply = false;
    }

    @Override
    public void received(byte[] frame) {
        hasReply = true;
    }
}
