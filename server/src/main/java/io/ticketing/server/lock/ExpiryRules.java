package io.ticketing.server.lock;

import io.ticketing.protocol.MatrixRow;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** What time does: waits end, leases end. Source: {@code docs/matrix.md}, A4 and when expiry is processed. */
final class ExpiryRules {
    /** So many leases end at once at most, or requests would wait until a million had; the others are due at once again. */
    static final int MOST_AT_ONCE = 4_096;

    private final Registry registry;
    private final HandOver handOver;
    private final Consumer<? super Effect> sink;

    ExpiryRules(Registry registry, HandOver handOver, Consumer<? super Effect> sink) {
        this.registry = registry;
        this.handOver = handOver;
        this.sink = sink;
    }

    /**
     * Answers T to the waiters whose wait has ended. All are gone before any key that they kept reserved is offered, so
     * none of them can be granted.
     */
    void endWaits(long nowNanos) {
        Waiter waiter = registry.pollEndedWait(MatrixRow.A4, nowNanos);
        if (waiter == null) {
            return;
        }
        List<KeyEntry> left = new ArrayList<>();
        for (; waiter != null; waiter = registry.pollEndedWait(MatrixRow.A4, nowNanos)) {
            a4TimeOut(waiter, nowNanos);
            left.addAll(waiter.entries());
        }
        handOver.offer(left, MatrixRow.A4, nowNanos);
    }

    private void a4TimeOut(Waiter waiter, long nowNanos) {
        Command.Acquire request = waiter.request();
        sink.accept(new Effect.TimedOut(
                request.requester(), MatrixRow.A4, request.keys(), request.owner(), waiter.waitedNanos(nowNanos)));
    }

    /**
     * Takes the keys from holders whose lease has ended while somebody waits, and hands them over. Expired keys that
     * nobody waits for stay for the next acquire (A2), their release (R2) or the sweep.
     */
    void endLeases(long nowNanos) {
        List<KeyEntry> freed = new ArrayList<>();
        for (int i = 0; i < MOST_AT_ONCE; i++) {
            Grant grant = registry.firstEndedLease(nowNanos);
            if (grant == null) {
                break;
            }
            if (grant.hasWaiters()) {
                expire(grant, nowNanos);
                freed.addAll(grant.entries());
            } else {
                registry.lapse(grant);
                sink.accept(new Effect.Lapsed(grant.keys(), grant.owner(), grant.token()));
            }
        }
        handOver.offer(freed, MatrixRow.EXPIRY, nowNanos);
    }

    /** Deletes expired keys that nobody waits for; those that somebody waits for were handed over before. */
    void sweep(long nowNanos) {
        for (int i = 0; i < MOST_AT_ONCE && registry.lapsedKeys() > 0; i++) {
            Grant grant = registry.firstLapsed();
            expire(grant, nowNanos);
            handOver.offer(grant.entries(), MatrixRow.EXPIRY, nowNanos);
        }
    }

    private void expire(Grant grant, long nowNanos) {
        registry.end(grant, MatrixRow.EXPIRY, nowNanos);
        sink.accept(grant.expired(nowNanos));
    }
}
