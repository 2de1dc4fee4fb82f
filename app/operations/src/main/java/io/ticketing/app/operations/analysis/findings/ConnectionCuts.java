package io.ticketing.app.operations.analysis.findings;

import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.locks.EndedSpan;
import io.ticketing.app.operations.analysis.locks.LockListener;
import io.ticketing.app.operations.analysis.locks.LockSpan;
import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.protocol.Key;
import java.util.Map;

/**
 * Notices when a proxy or the network cuts connections whose clients live on: a waiter loses its connection and asks
 * for the same key again at once.
 */
final class ConnectionCuts implements LockListener {
    private static final long AT_ONCE_NANOS = 3 * Check.SECOND;
    private static final int MAX_REMEMBERED = 1_000;

    private final Map<Place, Drop> dropped = new BoundedMap<>(MAX_REMEMBERED, false);
    private final Map<Key, Drop> survived = new BoundedMap<>(MAX_REMEMBERED, false);

    private record Place(Key key, String host) {}

    private record Drop(Client client, long atNanos) {}

    @Override
    public void waitEnded(EndedSpan wait) {
        if (wait.span().outcome() == LockSpan.SpanOutcome.DROPPED) {
            dropped.put(
                    new Place(wait.span().keys().getFirst(), wait.client().host()),
                    new Drop(wait.client(), wait.span().toNanos()));
        }
    }

    @Override
    public void queued(ReportedEvent event, Client client) {
        Drop drop = dropped.remove(new Place(event.keys().getFirst(), client.host()));
        if (drop != null && event.atNanos() - drop.atNanos() <= AT_ONCE_NANOS) {
            survived.put(event.keys().getFirst(), drop);
        }
    }

    /** Returns whether another client in this grant's queue lost its connection together with the holder, and came back. */
    boolean wasCut(BlockedGrant grant) {
        Drop drop = survived.get(grant.key());
        return drop != null
                && !drop.client().current().equals(grant.client())
                && Math.abs(drop.atNanos() - grant.client().disconnectedNanos()) <= AT_ONCE_NANOS;
    }
}
