package io.ticketing.server.lock;

import io.ticketing.protocol.MatrixRow;
import java.util.List;

/** A holder: one fencing token over one key or a whole set of keys. It ends once, for all its keys. */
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

    /** The lease counts from now, as if granted now. */
    void beginLease(long nowNanos) {
        grantedNanos = nowNanos;
    }

    long grantedNanos() {
        return grantedNanos;
    }

    /** How long it has been held. */
    long heldNanos(long nowNanos) {
        return nowNanos - grantedNanos;
    }

    @Override
    long endNanos() {
        return leaseEndNanos(grantedNanos, leaseNanos());
    }

    /** The deadline of a lease, for the table and for what observers are shown. */
    static long leaseEndNanos(long grantedNanos, long leaseNanos) {
        return grantedNanos + leaseNanos;
    }

    @Override
    long order() {
        return token;
    }

    /** Whether somebody waits for one of its keys. */
    boolean hasWaiters() {
        for (KeyEntry entry : entries()) {
            if (entry.waiterCount() > 0) {
                return true;
            }
        }
        return false;
    }

    /** Begins: the keys are held. Returns the highest token that it follows on them, 0 for none. */
    long begin(MatrixRow row) {
        long highest = 0;
        for (KeyEntry entry : entries()) {
            highest = Long.compareUnsigned(entry.previousToken(), highest) > 0 ? entry.previousToken() : highest;
            entry.takenBy(this);
            entry.changed(row, grantedNanos);
        }
        return highest;
    }

    /** Ends: nobody holds the keys. */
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
