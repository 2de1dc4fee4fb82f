package io.ticketing.server.cluster;

import io.ticketing.server.lock.Command;
import io.ticketing.server.lock.LockTable;
import io.ticketing.server.replica.Decision;
import io.ticketing.server.single.LockLoop;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Expiry behind a log: when a lease begins, when the leader looks for ended leases and waits, and what it does then. Only the
 * leader expires; the others apply its decision. Source: {@code docs/matrix.md}, expiry. Used on the loop only.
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

    /** A lease begins when its grant is committed, so a slow log takes nothing from it. */
    void committed(Decision decision, long nowNanos) {
        switch (decision) {
            case Decision.Granted granted -> table.beginLease(granted.keys(), granted.fencingToken(), nowNanos);
            case Decision.Ended _ -> {}
        }
    }

    /**
     * When something is due next. While half of what may wait for the log is taken, that is once a second at most, so that requests have
     * the other half; and never beyond what acquires can take, so that releases have the rest.
     */
    long nextNanos() {
        int load = unproposed.load();
        if (load < LeaderTerm.MOST_WAITING / 2) {
            return dueNanos();
        }
        return load <= LeaderTerm.MOST_WAITING
                ? Math.max(dueNanos(), sweptNanos + SWEEP_UNDER_LOAD_NANOS)
                : Long.MAX_VALUE;
    }

    private long dueNanos() {
        return switch (rule) {
            case AT_ONCE -> table.nextDeadlineNanos();
            case LAZY -> Math.min(table.nextDeadlineNanos(), isSweepUnfinished() ? sweptNanos : lazySweepNanos);
        };
    }

    /** A sweep clears only so many keys at a time. */
    private boolean isSweepUnfinished() {
        return isSweeping && table.lapsedCount() > 0;
    }

    /** The command that is due, if any. */
    Optional<Command> takeDue(long nowNanos) {
        if (nextNanos() > nowNanos) {
            return Optional.empty();
        }
        sweptNanos = nowNanos;
        isSweeping = rule == ExpiryRule.AT_ONCE || nowNanos >= lazySweepNanos || isSweepUnfinished();
        if (!isSweeping) {
            return Optional.of(new Command.Advance());
        }
        lazySweepNanos = nowNanos + LockLoop.SWEEP_EVERY_NANOS;
        return Optional.of(new Command.Sweep());
    }
}
