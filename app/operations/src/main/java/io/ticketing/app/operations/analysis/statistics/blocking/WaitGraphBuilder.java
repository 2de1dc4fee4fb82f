package io.ticketing.app.operations.analysis.statistics.blocking;

import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.client.ClientSnapshot;
import io.ticketing.app.operations.analysis.client.ClientSnapshots;
import io.ticketing.app.operations.analysis.locks.LockTracker;
import io.ticketing.app.operations.analysis.locks.Wait;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Builds the graph of which client waits for which, several times a second. Waits are taken from the server's events,
 * and holders from the key states that it reports. The builder remembers when each cycle first appeared: a cycle that
 * persists is a possible deadlock, while one that disappears at once is ordinary traffic.
 */
public final class WaitGraphBuilder {

    private static final long MIN_CYCLE_AGE_NANOS = 200_000_000L;

    /**
     * A cycle whose waits and grants are all at least this old is reported the first time that it is seen. This is
     * longer than the usual lag between the server's events and its key states.
     */
    private static final long OLD_NANOS = 2_000_000_000L;

    private Map<List<Long>, Long> foundNanos = new HashMap<>();

    /**
     * Returns the current graph. It contains no cycles while the server's events lag behind its key states, because the
     * waits and holders could then be from different times.
     */
    public WaitGraph build(LockTracker tracker, long nowNanos) {

        List<WaitLink> links = links(tracker, _ -> true, client -> client, nowNanos);
        List<WaitCycle> cycles = persistentCycles(tracker.isCurrent() ? CycleFinder.find(links) : List.of(), nowNanos);
        return new WaitGraph(links, cycles);
    }

    /**
     * Returns the current cycles among the waits for these keys, no matter how recently they formed.
     *
     * @param together maps all clients that may be the same program to one representative
     */
    public static List<WaitCycle> cyclesAmong(
            Set<Key> keys, UnaryOperator<Client> together, LockTracker tracker, long nowNanos) {
        return CycleFinder.find(links(tracker, keys::contains, together, nowNanos));
    }

    private static List<WaitLink> links(
            LockTracker tracker, Predicate<Key> counts, UnaryOperator<Client> together, long nowNanos) {
        ClientSnapshots snapshots = new ClientSnapshots();
        Map<Edge, List<Wait>> edges = new LinkedHashMap<>();
        for (Wait wait : tracker.queues().all()) {
            for (Key key : wait.queued().keys()) {
                ObservedHolder holder = counts.test(key) ? tracker.keys().holder(key) : null;
                if (holder != null && !wait.becameGrantOf(holder)) {
                    Client waiting = together.apply(wait.client());
                    Client holding = together.apply(tracker.holds().clientOf(holder));
                    snapshots.count(waiting, wait.owner());
                    snapshots.count(holding, holder.owner());
                    edges.computeIfAbsent(new Edge(waiting, key, holder, holding), _ -> new ArrayList<>())
                            .add(wait);
                }
            }
        }
        return edges.entrySet().stream()
                .map(each -> link(each.getKey(), each.getValue(), snapshots))
                .sorted(Comparator.comparingLong(link -> link.request().sinceNanos() - nowNanos))
                .toList();
    }

    /** What the waits of one client for one key have in common. */
    private record Edge(Client waiting, Key key, ObservedHolder grant, Client holding) {}

    private static WaitLink link(Edge edge, List<Wait> waits, ClientSnapshots snapshots) {
        Wait first = waits.getFirst();
        ObservedHolder grant = edge.grant();
        ClientSnapshot waiter =
                snapshots.of(edge.waiting(), first.owner(), first.queued().connection(), first.address());
        ClientSnapshot holder = snapshots.of(edge.holding(), grant.owner(), grant.openConnection(), grant.address());
        return waits.stream()
                .map(wait -> new WaitLink(waiter, holder, edge.key(), wait, waits.size(), grant))
                .reduce(WaitGraphBuilder::preferred)
                .orElseThrow();
    }

    /** Returns the longer wait, unless the other has the same owner id and connection as the key's holder. */
    private static WaitLink preferred(WaitLink one, WaitLink other) {
        boolean isLonger = other.request().sinceNanos() < one.request().sinceNanos();
        return other.isForOwnKey() || (isLonger && !one.isForOwnKey()) ? other : one;
    }

    private List<WaitCycle> persistentCycles(List<WaitCycle> found, long nowNanos) {
        Map<List<Long>, Long> next = new HashMap<>();
        List<WaitCycle> standing = new ArrayList<>();
        for (WaitCycle cycle : found) {
            long since = foundNanos.getOrDefault(cycle.identity(), firstFound(cycle, nowNanos));
            next.put(cycle.identity(), since);
            if (nowNanos - since >= MIN_CYCLE_AGE_NANOS) {
                standing.add(cycle);
            }
        }
        foundNanos = next;
        return List.copyOf(standing);
    }

    /**
     * Returns the time from which a newly seen cycle counts. A cycle of old waits and grants is accepted without being
     * seen twice, because a single instant from the history is examined only once.
     */
    private static long firstFound(WaitCycle cycle, long nowNanos) {
        long closedNanos = cycle.links().stream()
                .mapToLong(link ->
                        Math.max(link.request().queuedNanos(), link.grant().grantedNanos()))
                .max()
                .orElseThrow();
        return nowNanos - closedNanos >= OLD_NANOS ? closedNanos : nowNanos;
    }
}
