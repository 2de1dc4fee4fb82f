package io.ticketing.server.cluster;

import io.ticketing.server.lock.Effect;
import io.ticketing.server.lock.LockTable;
import io.ticketing.server.replica.Decision;
import io.ticketing.server.replica.Horizon;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Decides which batches may be published before they are in the log, and keeps the log's {@link Horizon} true. A grant
 * is published early only if the horizon covers it, whether or not the entry in flight is committed. Use it only on the
 * loop thread. See {@code docs/adr/0045-short-leases-are-answered-before-the-disk.md}.
 */
final class WriteBehind {
    /** A longer lease always waits for the log, so this is also the longest wait after a crash. */
    static final long SHORT_LEASE_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** Published changes are collected for this long, so that many of them share a flush. */
    static final long COLLECT_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    /** The horizon stops covering a lease when none as long has been granted for this time. */
    static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Replies wait for the log again if it has lacked a published change for this long. */
    static final long MAX_LAG_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** They also wait if the log lacks this many fencing tokens, or the changes of this many keys. */
    static final int MAX_LAG = 100_000;

    private static final long NEVER = Long.MAX_VALUE;

    private final Durability durability;
    private final LockTable table;
    private final long graceEndNanos;
    private final UnloggedDecisions unlogged = new UnloggedDecisions();

    private Horizon committed;
    /** The horizon of the entry in flight, or else the committed one. */
    private Horizon proposed;

    private long unproposedSinceNanos = NEVER;
    private long uncommittedSinceNanos = NEVER;
    private long recentLeaseNanos;
    private long recentUntilNanos;
    private boolean isStopping;

    /** Starts a term, and keeps the table from granting until all that the log may lack has ended. */
    WriteBehind(Durability durability, LockTable table, Horizon found, long nowNanos) {
        this.durability = durability;
        this.table = table;
        this.graceEndNanos = nowNanos + found.leaseNanos();
        this.recentUntilNanos = nowNanos;
        this.committed = found;
        this.proposed = found;
        if (found.leaseNanos() > 0) {
            table.grantNothingUntil(graceEndNanos, SHORT_LEASE_NANOS);
        }
    }

    /** Returns how much longer the table grants nothing, or 0. */
    long graceNanos(long nowNanos) {
        return Math.max(0, graceEndNanos - nowNanos);
    }

    /**
     * Notes an effect that the table has just emitted, and returns the horizon that it needs to be published early. The
     * end of a short lease needs none: if it is forgotten, its key only stays locked for the rest of that lease.
     */
    long note(Effect effect, long nowNanos) {
        return switch (effect) {
            case Effect.Granted grant -> noteGrant(grant.leaseNanos(), nowNanos);
            case Effect.Released _, Effect.Expired _, Effect.GrantReturned _ ->
                table.lastEndedLeaseNanos() > SHORT_LEASE_NANOS ? table.lastEndedLeaseNanos() : 0;
            case Effect.Queued _,
                    Effect.TimedOut _,
                    Effect.Busy _,
                    Effect.NotCurrent _,
                    Effect.OtherKeySet _,
                    Effect.Lapsed _,
                    Effect.WaiterDropped _ -> 0;
        };
    }

    private long noteGrant(long leaseNanos, long nowNanos) {
        if (isOn() && leaseNanos <= SHORT_LEASE_NANOS && leaseNanos >= recentLeaseNanos(nowNanos)) {
            recentLeaseNanos = leaseNanos;
            recentUntilNanos = nowNanos + IDLE_NANOS;
        }
        return leaseNanos;
    }

    private boolean isOn() {
        return durability == Durability.LONG_LEASES && !isStopping;
    }

    private long recentLeaseNanos(long nowNanos) {
        return isOn() && nowNanos < recentUntilNanos ? recentLeaseNanos : 0;
    }

    /** Returns whether the batch may be published now, provided that all earlier batches are. */
    boolean mayPublish(Batch batch, long nowNanos) {
        return isOn()
                && covers(committed, batch)
                && covers(proposed, batch)
                && unlogged.keys() < MAX_LAG
                && Math.min(unproposedSinceNanos, uncommittedSinceNanos) > nowNanos - MAX_LAG_NANOS;
    }

    private boolean covers(Horizon horizon, Batch batch) {
        return batch.horizonNanos() == 0
                || (batch.horizonNanos() <= horizon.leaseNanos()
                        && Long.compareUnsigned(table.highestToken(), horizon.highestToken()) <= 0);
    }

    void published(List<Decision> decisions, long nowNanos) {
        if (!decisions.isEmpty()) {
            decisions.forEach(unlogged::add);
            unproposedSinceNanos = Math.min(unproposedSinceNanos, nowNanos);
        }
    }

    /** Makes all further replies wait for the log, and has the horizon lowered. */
    void prepareToStop(long nowNanos) {
        isStopping = true;
        if (proposed.leaseNanos() > 0) {
            unproposedSinceNanos = Math.min(unproposedSinceNanos, nowNanos);
        }
    }

    /** Returns whether an entry is still to be proposed for what has been published. */
    boolean isBehind() {
        return unproposedSinceNanos != NEVER;
    }

    /** Returns when an entry is due even if no reply waits for one, or {@link Long#MAX_VALUE}. */
    long dueNanos() {
        if (isBehind()) {
            return unproposedSinceNanos + (isOn() ? COLLECT_NANOS : 0);
        }
        return proposed.leaseNanos() > 0 ? Math.max(recentUntilNanos, graceEndNanos) : NEVER;
    }

    /** Returns whether one entry has room for all published changes and for this batch. */
    boolean fitsWith(Batch batch) {
        return unlogged.keys() == 0 || unlogged.keys() + batch.decidedKeys() <= Batch.FULL_KEYS;
    }

    /** Removes and returns the published changes with which the next entry begins. */
    List<Decision> takeForEntry() {
        uncommittedSinceNanos = unproposedSinceNanos;
        List<Decision> taken = unlogged.take();
        if (unlogged.keys() == 0) {
            unproposedSinceNanos = NEVER;
        }
        return taken;
    }

    /** Returns the horizon for the entry that {@link #takeForEntry} has begun. */
    Horizon proposeHorizon(long nowNanos) {
        long ofLaterEntries = isBehind() ? proposed.leaseNanos() : 0;
        long leaseNanos = Math.max(Math.max(graceNanos(nowNanos), recentLeaseNanos(nowNanos)), ofLaterEntries);
        if (durability == Durability.EVERY_LEASE && leaseNanos == 0) {
            proposed = Horizon.NONE;
        } else {
            // The token counts even without a lease, because the log leaves out grants that have ended.
            proposed = new Horizon(leaseNanos, table.highestToken() + (isOn() && leaseNanos > 0 ? MAX_LAG : 0));
        }
        return proposed;
    }

    /** Records that the entry in flight has been committed. */
    void committed() {
        committed = proposed;
        uncommittedSinceNanos = NEVER;
    }
}
