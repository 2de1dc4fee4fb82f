package io.ticketing.server.lock;

import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.MatrixRow;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A holder: one fencing token over one key or a whole set of keys. It ends once, for all its keys. */
final class Grant implements Timed {
    private final Command.Acquire request;
    private final long token;
    private final List<KeyEntry> entries;
    private final long previousToken;
    private long grantedNanos;
    private boolean leaseRuns;
    private boolean current = true;
    private boolean lapsed;

    Grant(Command.Acquire request, List<KeyEntry> entries, long token, long grantedNanos) {
        this.request = request;
        this.entries = entries;
        this.token = token;
        this.grantedNanos = grantedNanos;
        this.previousToken = highestPreviousToken(entries);
    }

    private static long highestPreviousToken(List<KeyEntry> entries) {
        long highest = 0;
        for (KeyEntry entry : entries) {
            highest = Long.compareUnsigned(entry.previousToken(), highest) > 0 ? entry.previousToken() : highest;
        }
        return highest;
    }

    Requester requester() {
        return request.requester();
    }

    KeySet keys() {
        return request.keys();
    }

    long owner() {
        return request.owner();
    }

    long leaseNanos() {
        return request.leaseNanos();
    }

    List<KeyEntry> entries() {
        return entries;
    }

    long token() {
        return token;
    }

    /** From now on the lease runs, as if granted now. */
    void beginLease(long nowNanos) {
        grantedNanos = nowNanos;
        leaseRuns = true;
    }

    /** Whether the lease has begun; without that it never ends. */
    boolean leaseRuns() {
        return leaseRuns;
    }

    long grantedNanos() {
        return grantedNanos;
    }

    /** How long it has been held. */
    long heldNanos(long nowNanos) {
        return nowNanos - grantedNanos;
    }

    @Override
    public long endNanos() {
        return leaseRuns ? leaseEndNanos(grantedNanos, leaseNanos()) : DeadlineHeap.NEVER;
    }

    /** The deadline of a lease, for the table and for what observers are shown. */
    static long leaseEndNanos(long grantedNanos, long leaseNanos) {
        return grantedNanos + leaseNanos;
    }

    @Override
    public long order() {
        return token;
    }

    @Override
    public boolean isPending() {
        return current;
    }

    /** Whether the registry keeps it among the lapsed instead of in the lease heap. */
    boolean isLapsed() {
        return lapsed;
    }

    void setLapsed(boolean isLapsed) {
        lapsed = isLapsed;
    }

    /** Whether somebody waits for one of its keys. */
    boolean hasWaiters() {
        for (KeyEntry entry : entries) {
            if (!entry.queue.isEmpty()) {
                return true;
            }
        }
        return false;
    }

    /** Begins: the keys are held. */
    void begin(MatrixRow row) {
        for (KeyEntry entry : entries) {
            entry.takenBy(this);
            entry.changed(row, grantedNanos);
        }
    }

    /** Ends: nobody holds the keys. */
    void end(MatrixRow row, long nowNanos) {
        current = false;
        for (KeyEntry entry : entries) {
            entry.freed(token);
            entry.changed(row, nowNanos);
        }
    }

    /** Its beginning; the cause is null, and the wait 0, unless it comes from the queue. */
    Effect.Granted granted(MatrixRow row, @Nullable MatrixRow cause, long waitedNanos) {
        return new Effect.Granted(
                requester(), row, cause, keys(), owner(), token, previousToken, leaseNanos(), waitedNanos);
    }

    Effect.Expired expired(long nowNanos) {
        return new Effect.Expired(keys(), owner(), token, heldNanos(nowNanos));
    }
}
