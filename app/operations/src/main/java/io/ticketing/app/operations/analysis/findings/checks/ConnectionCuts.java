package io.ticketing.app.operations.analysis.findings.checks;

import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.locks.EndedSpan;
import io.ticketing.app.operations.analysis.locks.LockListener;
import io.ticketing.app.operations.analysis.locks.LockSpan;
import io.ticketing.app.operations.analysis.locks.Wait;
import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.Map;

/**
 * Notices when a proxy or the network cuts connections whose clients live on: a waiter loses its connection and asks
 * for the same key again at once, or all clients that poll a key change their connections.
 */
final class ConnectionCuts implements LockListener {
    private static final long AT_ONCE_NANOS = 3 * Check.SECOND;
    private static final int MAX_REMEMBERED = 1_000;
    private static final int MAX_POLLERS = 50;

    private final Map<Place, Drop> dropped = new BoundedMap<>(MAX_REMEMBERED, false);
    private final Map<Key, Drop> survived = new BoundedMap<>(MAX_REMEMBERED, false);

    private final Map<Key, Map<String, Polls>> pollsByAddress = new BoundedMap<>(MAX_REMEMBERED, true);

    private record Polls(long firstNanos, long lastNanos) {}

    private record Place(Key key, String host) {}

    private record Drop(Client client, long atNanos) {}

    @Override
    public void waitEnded(EndedSpan wait) {
        if (wait.span().outcome() == LockSpan.SpanOutcome.DROPPED) {
            Place place = new Place(wait.span().keys().getFirst(), wait.client().host());
            dropped.put(place, new Drop(wait.client(), wait.span().toNanos()));
        }
    }

    @Override
    public void queued(Wait wait) {
        ReportedEvent event = wait.queued();
        Drop drop =
                dropped.remove(new Place(event.keys().getFirst(), wait.client().host()));
        if (drop != null && event.atNanos() - drop.atNanos() <= AT_ONCE_NANOS) {
            survived.put(event.keys().getFirst(), drop);
        }
    }

    @Override
    public void refused(ReportedEvent event, Client client) {
        Polls poll = new Polls(event.atNanos(), event.atNanos());
        pollsByAddress
                .computeIfAbsent(event.keys().getFirst(), _ -> new BoundedMap<>(MAX_POLLERS, true))
                .merge(event.address(), poll, (before, now) -> new Polls(before.firstNanos(), now.lastNanos()));
    }

    /** Returns whether others that want this key lost their connections together with the holder, and came back. */
    boolean wasCut(BlockedGrant grant) {
        long cutNanos = grant.client().disconnectedNanos();
        Drop drop = survived.get(grant.key());
        if (drop != null
                && !drop.client().current().equals(grant.client())
                && Math.abs(drop.atNanos() - cutNanos) <= AT_ONCE_NANOS) {
            return true;
        }
        List<Polls> steady = pollsByAddress.getOrDefault(grant.key(), Map.of()).values().stream()
                .filter(polls -> polls.firstNanos() < Math.min(cutNanos, polls.lastNanos())
                        && polls.lastNanos() > grant.grantedNanos())
                .toList();
        return !steady.isEmpty()
                && !grant.demand().hasQueued()
                && steady.stream().allMatch(polls -> polls.lastNanos() <= cutNanos);
    }
}
