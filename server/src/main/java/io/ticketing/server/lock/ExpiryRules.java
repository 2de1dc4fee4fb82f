package io.ticketing.server.lock;

import io.ticketing.protocol.MatrixRow;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Times out waits and expires leases. See case A4 and "when expiry is processed" in the specification,
 * {@code docs/matrix.md}.
 */
final class ExpiryRules {
    /**
     * The maximum number of leases that one command expires, so that requests do not wait behind a million expiries.
     * The remaining leases are due again immediately.
     */
    static final int MAX_AT_ONCE = 4_096;

    private final LockTableStore store;
    private final Handover handover;
    private final Consumer<? super Effect> sink;

    ExpiryRules(LockTableStore store, Handover handover, Consumer<? super Effect> sink) {
        this.store = store;
        this.handover = handover;
        this.sink = sink;
    }

    /**
     * Answers "timed out" to the waiters whose wait has ended. Free keys that were kept for those waiters go to the
     * next in line, but only after all of those waiters are removed, so that none of them can be granted a key.
     */
    void endWaits(long nowNanos) {
        Waiter waiter = store.pollEndedWait(MatrixRow.A4, nowNanos);
        if (waiter == null) {
            return;
        }
        List<KeyEntry> left = new ArrayList<>();
        for (; waiter != null; waiter = store.pollEndedWait(MatrixRow.A4, nowNanos)) {
            a4TimeOut(waiter, nowNanos);
            left.addAll(waiter.entries());
        }
        handover.offer(left, MatrixRow.A4, nowNanos);
    }

    /** Hands over the keys that were waited for during the grace period, as if their unknown holders had expired. */
    void endGrace(long nowNanos) {
        List<KeyEntry> awaited = store.pollEndedGrace(nowNanos);
        if (!awaited.isEmpty()) {
            handover.offer(awaited, MatrixRow.EXPIRY, nowNanos);
        }
    }

    private void a4TimeOut(Waiter waiter, long nowNanos) {
        Command.Acquire request = waiter.request();
        sink.accept(new Effect.TimedOut(
                request.requester(), MatrixRow.A4, request.keys(), request.owner(), waiter.waitedNanos(nowNanos)));
    }

    /**
     * Ends expired grants that have waiters, and hands their keys over. An expired key without waiters stays until it
     * is acquired (case A2 of the specification), released (R2) or deleted by {@link #sweep}.
     */
    void endLeases(long nowNanos) {
        List<KeyEntry> freed = new ArrayList<>();
        for (int i = 0; i < MAX_AT_ONCE; i++) {
            Grant grant = store.firstEndedLease(nowNanos);
            if (grant == null) {
                break;
            }
            if (grant.hasWaiters()) {
                expire(grant, nowNanos);
                freed.addAll(grant.entries());
            } else {
                store.lapse(grant);
                sink.accept(new Effect.Lapsed(grant.keys(), grant.owner(), grant.token()));
            }
        }
        handover.offer(freed, MatrixRow.EXPIRY, nowNanos);
    }

    /** Deletes expired keys without waiters. Expired keys with waiters have already been handed over. */
    void sweep(long nowNanos) {
        for (int i = 0; i < MAX_AT_ONCE && store.lapsedKeys() > 0; i++) {
            Grant grant = store.firstLapsed();
            expire(grant, nowNanos);
            handover.offer(grant.entries(), MatrixRow.EXPIRY, nowNanos);
        }
    }

    private void expire(Grant grant, long nowNanos) {
        store.end(grant, MatrixRow.EXPIRY, nowNanos);
        sink.accept(grant.expired(nowNanos));
    }
}
