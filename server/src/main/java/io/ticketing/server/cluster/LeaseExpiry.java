package io.ticketing.server.cluster;

import io.ticketing.server.lock.Command;
import io.ticketing.server.lock.LockTable;
import io.ticketing.server.replica.Decision;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The expiry rule of a cluster: when a lease begins, when the leader looks for ended leases and waits, and what it does then. Only the
 * leader expires; the others apply its decision. Source: {@code docs/matrix.md}, expiry. Used on the loop only.
 */
final class LeaseExpiry {
    private static final long SWEEP_UNDER_LOAD_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final LockTable table;
    private final UnproposedBatches unproposed;
    private long sweptNanos = Long.MIN_VALUE;

    LeaseExpiry(LockTable table, UnproposedBatches unproposed) {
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
            return table.nextDeadlineNanos();
        }
        return load <= LeaderTerm.MOST_WAITING
                ? Math.max(table.nextDeadlineNanos(), sweptNanos + SWEEP_UNDER_LOAD_NANOS)
                : Long.MAX_VALUE;
    }

    /** The sweep, if it is due: a key whose lease has ended goes at once, whether or not somebody waits for it. */
    Optional<Command> takeDue(long nowNanos) {
        if (nextNanos() > nowNanos) {
            return Optional.empty();
        }
        sweptNanos = nowNanos;
        return Optional.of(new Command.Sweep());
    }
}
