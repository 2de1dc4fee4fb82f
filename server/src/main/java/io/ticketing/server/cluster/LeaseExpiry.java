package io.ticketing.server.cluster;

import io.ticketing.server.lock.Command;
import io.ticketing.server.lock.LockTable;
import io.ticketing.server.replica.Decision;
import io.ticketing.server.single.InMemoryLockLoop;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Schedules expiry on a leader: it starts leases, and decides when to process expired leases and waits. Only the leader
 * expires leases; followers apply its decisions. See {@code docs/matrix.md}. Use it only on the loop thread.
 */
final class LeaseExpiry {
    private static final long SWEEP_UNDER_LOAD_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final LockTable table;
    private final UnproposedBatches unproposed;
    private final ExpiryRule rule;
    private long sweptNanos = Long.MIN_VALUE;
    private long lazySweepNanos;
    private boolean isSweeping;

    LeaseExpiry(LockTable table, UnproposedBatches unproposed, ExpiryRule rule) {
        this.rule = rule;
        this.table = table;
        this.unproposed = unproposed;
    }

    /** Starts a grant's lease when the grant is published, so that a slow log does not shorten the lease. */
    void published(Decision decision, long nowNanos) {
        switch (decision) {
            case Decision.Granted granted -> table.beginLease(granted.keys(), granted.fencingToken(), nowNanos);
            case Decision.Ended _ -> {}
        }
    }

    /**
     * Returns when expired leases and waits should next be processed, which depends on the backlog of results that wait
     * to be proposed to the log. From half the backlog at which acquires are refused, expiry runs at most once a
     * second, to leave room for requests. Beyond that limit it does not run at all, to leave room for releases.
     */
    long nextNanos() {
        int load = unproposed.load();
        if (load < LeaderTerm.MAX_WAITING / 2) {
            return dueNanos();
        }
        return load <= LeaderTerm.MAX_WAITING
                ? Math.max(dueNanos(), sweptNanos + SWEEP_UNDER_LOAD_NANOS)
                : Long.MAX_VALUE;
    }

    private long dueNanos() {
        return switch (rule) {
            case AT_ONCE -> table.nextDeadlineNanos();
            case LAZY -> Math.min(table.nextDeadlineNanos(), isSweepUnfinished() ? sweptNanos : lazySweepNanos);
        };
    }

    /**
     * Returns whether the current cleanup of expired keys must continue, since one sweep command deletes only a limited
     * number of them.
     */
    private boolean isSweepUnfinished() {
        return isSweeping && table.lapsedCount() > 0;
    }

    /** Returns the expiry command that is due now, if any. */
    Optional<Command> takeDue(long nowNanos) {
        if (nextNanos() > nowNanos) {
            return Optional.empty();
        }
        sweptNanos = nowNanos;
        isSweeping = rule == ExpiryRule.AT_ONCE || nowNanos >= lazySweepNanos || isSweepUnfinished();
        if (!isSweeping) {
            return Optional.of(new Command.Advance());
        }
        lazySweepNanos = nowNanos + InMemoryLockLoop.SWEEP_EVERY_NANOS;
        return Optional.of(new Command.Sweep());
    }
}
