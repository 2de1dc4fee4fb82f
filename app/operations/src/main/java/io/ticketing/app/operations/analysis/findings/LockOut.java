package io.ticketing.app.operations.analysis.findings;

import io.ticketing.app.operations.analysis.account.Account;
import io.ticketing.app.operations.analysis.nodes.ConnectionRefusals.Increment;
import io.ticketing.app.operations.analysis.nodes.ConnectionRefusals.Reason;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.app.operations.state.Stall;
import io.ticketing.observer.proto.Row;
import io.ticketing.observer.proto.RowCount;
import java.util.Optional;
import java.util.Set;

/**
 * Finds a server whose steady requests have all stopped, while it keeps refusing the connections of hosts that used to get
 * locks. Times are from the local monotonic clock. This class is not thread-safe.
 */
final class LockOut {
    /** Requests are steady if they have come for this long, without a longer pause than {@link #PAUSE_NANOS}. */
    private static final long STEADY_NANOS = 20 * Check.SECOND;

    private static final long PAUSE_NANOS = 10 * Check.SECOND;

    /** The refusals must begin this soon after the last request, which allows for a restart, and never pause for longer. */
    private static final long LINKED_NANOS = 90 * Check.SECOND;

    private static final int MIN_REFUSALS = 10;
    private static final Set<Reason> OF_THE_HANDSHAKE = Set.of(Reason.TOKEN, Reason.TLS, Reason.MALFORMED);

    private long requests;
    private long steadySinceNanos = Long.MIN_VALUE;
    private long requestedNanos = Long.MIN_VALUE;
    private Optional<Refusals> refusals = Optional.empty();

    /** The refusals since the last request, and the reason of the newest. */
    record Refusals(Reason reason, long count, long sinceNanos, long lastNanos) {}

    /** Returns the refusals of the present lock-out. Call this in each round in which the server or the leader answers. */
    Optional<Refusals> find(NodeState server, Account account, long nowNanos) {
        noteRequests(server, nowNanos);
        account.newRefusals().stream()
                .filter(more -> OF_THE_HANDSHAKE.contains(more.reason())
                        && account.hosts().hadLock(more.host()))
                .forEach(more -> add(more, nowNanos));
        return refusals.filter(known -> requestedNanos - steadySinceNanos >= STEADY_NANOS
                && known.sinceNanos() - requestedNanos <= LINKED_NANOS
                && known.count() >= MIN_REFUSALS
                && known.lastNanos() - known.sinceNanos() >= Stall.NOTICED_NANOS
                && nowNanos - known.lastNanos() <= LINKED_NANOS);
    }

    private void noteRequests(NodeState server, long nowNanos) {
        long counted = server.facts().figures().getRowCountsList().stream()
                .filter(count -> count.getRow() != Row.ROW_EXPIRY && count.getRow() != Row.ROW_DISCONNECT)
                .mapToLong(RowCount::getCount)
                .sum();
        // A restarted server counts from 0 again.
        if (counted > requests) {
            steadySinceNanos = requestedNanos < nowNanos - PAUSE_NANOS ? nowNanos : steadySinceNanos;
            requestedNanos = nowNanos;
            refusals = Optional.empty();
        }
        requests = counted;
    }

    private void add(Increment more, long nowNanos) {
        Refusals before = refusals.filter(known -> nowNanos - known.lastNanos() <= LINKED_NANOS)
                .orElse(new Refusals(more.reason(), 0, nowNanos, nowNanos));
        refusals =
                Optional.of(new Refusals(more.reason(), before.count() + more.count(), before.sinceNanos(), nowNanos));
    }
}
