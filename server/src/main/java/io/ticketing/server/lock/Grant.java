package io.ticketing.server.lock;

import io.ticketing.protocol.MatrixRow;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A grant of one key or a set of keys under one fencing token. It ends for all its keys at once. */
sealed class Grant extends AcceptedAcquire permits InheritedGrant {
    private final long token;
    private long grantedNanos;

    Grant(Command.Acquire request, List<KeyEntry> entries, long token, long grantedNanos) {
        super(request, entries);
        this.token = token;
        this.grantedNanos = grantedNanos;
    }

    long token() {
        return token;
    }

    /** Returns the client to which an earlier leader or process made this grant, or null if there is none or it is unknown. */
    @Nullable
    Grantee inheritedGrantee() {
        return null;
    }

    /** Starts the lease now, as if the grant had just been made. */
    void beginLease(long nowNanos) {
        grantedNanos = nowNanos;
    }

    long grantedNanos() {
        return grantedNanos;
    }

    long heldNanos(long nowNanos) {
        return nowNanos - grantedNanos;
    }

    @Override
    protected long endNanos() {
        return leaseEndNanos(grantedNanos, leaseNanos());
    }

    /** Computes when a lease expires. Both the lock table and its read-only {@link KeyView}s use this method. */
    static long leaseEndNanos(long grantedNanos, long leaseNanos) {
        return grantedNanos + leaseNanos;
    }

    @Override
    protected long order() {
        return token;
    }

    /** Returns whether any of the grant's keys has a waiter. */
    boolean hasWaiters() {
        for (KeyEntry entry : entries()) {
            if (entry.waiterCount() > 0) {
                return true;
            }
        }
        return false;
    }

    /**
     * Marks the keys as held by this grant. Returns the highest token of their previous grants, or 0 if there was none.
     */
    long begin(MatrixRow row) {
        long highest = 0;
        for (KeyEntry entry : entries()) {
            highest = Long.compareUnsigned(entry.previousToken(), highest) > 0 ? entry.previousToken() : highest;
            entry.takenBy(this);
            entry.changed(row, grantedNanos);
        }
        return highest;
    }

    /** Marks the keys as free. */
    void end(MatrixRow row, long nowNanos) {
        for (KeyEntry entry : entries()) {
            entry.freed();
            entry.changed(row, nowNanos);
        }
    }

    Effect.Expired expired(long nowNanos) {
        return new Effect.Expired(keys(), owner(), token, heldNanos(nowNanos));
    }
}
