package io.ticketing.server.cluster;

import io.ticketing.server.lock.Command;
import io.ticketing.server.lock.LockTable;
import io.ticketing.server.replica.Decision;
import java.util.Optional;

/**
 * The expiry rule of a cluster: when a lease begins, when the leader looks for ended leases and waits, and what it does then. Only the
 * leader expires; the others apply its decision. Source: {@code docs/matrix.md}, expiry. Used on the loop only.
 */
record LeaseExpiry(LockTable table, UnproposedBatches unproposed) {
    /** A lease begins when its grant is committed, so a slow log takes nothing from it. */
    void committed(Decision decision, long nowNanos) {
        switch (decision) {
            case Decision.Granted granted -> table.beginLease(granted.keys(), granted.fencingToken(), nowNanos);
            case Decision.Ended _ -> {}
        }
    }

    /** When something is due next; never while half of what may wait for the log is taken, so that requests have the other half. */
    long nextNanos() {
        return unproposed.load() >= LeaderTerm.MOST_WAITING / 2 ? Long.MAX_VALUE : table.nextDeadlineNanos();
    }

    /** A key whose lease has ended goes at once, whether or not somebody waits for it. */
    Optional<Command> due(long nowNanos) {
        return nextNanos() <= nowNanos ? Optional.of(new Command.Sweep()) : Optional.empty();
    }
}
