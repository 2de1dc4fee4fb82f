package io.ticketing.app.ui.cluster;

import io.ticketing.app.drill.DrillResult;
import io.ticketing.app.drill.Injection;
import io.ticketing.app.fx.Frame;
import io.ticketing.app.state.LeaderChange;
import io.ticketing.app.state.NodeState;
import io.ticketing.app.state.Nodes;
import io.ticketing.app.state.ObservedLeadership;
import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.protocol.HostPort;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Records the last ten minutes of a cluster: the role of each node over time, the grants and the outages. Times come
 * from the local monotonic clock.
 */
final class ClusterTimeline {
    static final long TENTH_NANOS = 100_000_000L;

    private static final long KEPT_NANOS = TimeUnit.MINUTES.toNanos(10);
    private static final long PAUSE_NANOS = 4 * TENTH_NANOS;
    /**
     * How long there may be no grant, while the console itself generates load, before an outage is shown. Events arrive
     * in batches, so the newest grant is always slightly old.
     */
    private static final long OVERDUE_NANOS = 8 * TENTH_NANOS;
    /**
     * The number of grants per second from which a cluster counts as busy. At a lower rate, a pause in the grants may
     * just mean that no client asked.
     */
    private static final int BUSY_GRANTS = 10;

    private final Map<HostPort, NodeLane> lanes = new HashMap<>();
    private final NavigableMap<Long, Integer> grantsByTenth = new TreeMap<>();
    /**
     * The pauses between two grants of a busy cluster. A pause counts as an outage only if the leader changed during
     * it.
     */
    private final List<Downtime> pauses = new ArrayList<>();
    /**
     * The pauses between two grants while the console itself generated load. That load never stops asking, so each
     * pause is an outage.
     */
    private final List<Downtime> certainOutages = new ArrayList<>();

    private final Set<Injection> faults = new HashSet<>();
    private Nodes nodes = Nodes.NONE;
    private OptionalLong lastGrant = OptionalLong.empty();
    private OptionalLong loadedSince = OptionalLong.empty();

    /**
     * Sets whether the console's own test clients are continuously acquiring keys from now on. They do so on a locally
     * started cluster and during a drill (a failover test).
     */
    void setLoaded(boolean isLoaded, long nowNanos) {
        loadedSince = isLoaded ? OptionalLong.of(loadedSince.orElse(nowNanos)) : OptionalLong.empty();
    }

    void accept(Frame frame, long nowNanos) {
        nodes = frame.state().nodes();
        nodes.all().forEach(node -> lane(node).observe(node, nowNanos));
        // There may have been grants that the console did not see, so the time since the last grant must not count as
        // an outage.
        boolean missed =
                frame.missedEvents() > 0 && leaderless().noneMatch(time -> time.toNanos() > lastGrant.orElse(nowNanos));
        if (missed || (loadedSince.isEmpty() && hasNoLiveNode())) {
            lastGrant = OptionalLong.empty();
        }
        for (ReportedEvent event : frame.events()) {
            if (event.kind() == ObservedEvent.Kind.GRANTED) {
                granted(event.atNanos());
            }
        }
        long oldest = nowNanos - KEPT_NANOS;
        grantsByTenth.headMap(tenthOf(oldest)).clear();
        pauses.removeIf(pause -> pause.toNanos() < oldest);
        certainOutages.removeIf(outage -> outage.toNanos() < oldest);
        faults.removeIf(fault -> fault.atNanos() < oldest);
    }

    private boolean hasNoLiveNode() {
        return nodes.all().stream().noneMatch(NodeState::isLive);
    }

    private void granted(long atNanos) {
        long before = lastGrant.orElse(atNanos);
        // A node that becomes leader again resends its old events.
        if (before - atNanos > PAUSE_NANOS) {
            return;
        }
        if (atNanos - before > PAUSE_NANOS && (wasLoadedAt(before) || wasBusyAt(before))) {
            (wasLoadedAt(before) ? certainOutages : pauses).add(new Downtime(Downtime.Kind.GRANT, before, atNanos));
        }
        grantsByTenth.merge(tenthOf(atNanos), 1, Integer::sum);
        lastGrant = OptionalLong.of(Math.max(before, atNanos));
    }

    private boolean wasLoadedAt(long nanos) {
        return loadedSince.orElse(Long.MAX_VALUE) <= nanos;
    }

    private boolean wasBusyAt(long nanos) {
        return grants(tenthOf(nanos) - 9, 10) >= BUSY_GRANTS;
    }

    static long tenthOf(long nanos) {
        return Math.floorDiv(nanos, TENTH_NANOS);
    }

    /** Returns the number of grants in {@code tenths} tenths of a second, starting at {@code fromTenth}. */
    int grants(long fromTenth, int tenths) {
        return grantsByTenth.subMap(fromTenth, fromTenth + tenths).values().stream()
                .reduce(0, Integer::sum);
    }

    /**
     * Replaces the outage inferred from the leaders' events with the outage that the clients of a drill (a failover
     * test) measured.
     */
    void measured(DrillResult result) {
        result.firstGrantMillis().ifPresent(millis -> {
            long endNanos = result.injection().atNanos() + TimeUnit.MILLISECONDS.toNanos(millis);
            Downtime outage =
                    new Downtime(Downtime.Kind.GRANT, endNanos - Math.round(result.outageMillis() * 1e6), endNanos);
            certainOutages.removeIf(outage::overlaps);
            certainOutages.add(outage);
        });
    }

    /** Returns the outages that have ended, oldest first. */
    List<Downtime> outages(long nowNanos) {
        List<Downtime> all = new ArrayList<>(certainOutages);
        Optional<Downtime> ongoing = ongoing(nowNanos);
        leaderless()
                .filter(time -> time.toNanos() > nowNanos - KEPT_NANOS
                        && ongoing.filter(time::overlaps).isEmpty())
                .forEach(time -> {
                    if (all.stream().noneMatch(time::overlaps)) {
                        all.add(pauses.stream()
                                .filter(time::overlaps)
                                .findFirst()
                                .orElse(time));
                    }
                });
        all.sort(Comparator.comparingLong(Downtime::toNanos));
        return all;
    }

    private Stream<Downtime> leaderless() {
        return nodes.leadership().changes().stream()
                .filter(change -> change.leaderlessNanos() > 0)
                .map(change -> new Downtime(
                        Downtime.Kind.LEADER, change.atNanos() - change.leaderlessNanos(), change.atNanos()));
    }

    /** Returns the outage that is still in progress, if any. */
    Optional<Downtime> ongoing(long nowNanos) {
        ObservedLeadership leadership = nodes.leadership();
        boolean isLeaderless = !leadership.hasLeader() && leadership.slot() != NodeState.NO_SLOT && !hasNoLiveNode();
        if (lastGrant.isPresent()) {
            long last = lastGrant.getAsLong();
            boolean endedWithLeader = isLeaderless && wasBusyAt(last) && leadership.seenNanos() - last < PAUSE_NANOS;
            if (endedWithLeader || (wasLoadedAt(last) && nowNanos - last > OVERDUE_NANOS)) {
                return Optional.of(new Downtime(Downtime.Kind.GRANT, last, nowNanos));
            }
        }
        return isLeaderless
                ? Optional.of(new Downtime(Downtime.Kind.LEADER, leadership.seenNanos(), nowNanos))
                : Optional.empty();
    }

    /**
     * Returns whether a leader change was an election, and not a transfer of leadership. An election is assumed if the
     * old leader had stopped leading shortly before the change. Apart from that, the two look the same from outside.
     */
    boolean wasElection(LeaderChange change) {
        return nodes.all().stream()
                .filter(node -> node.slot() == change.from())
                .map(node -> lane(node).at(change.atNanos() - PAUSE_NANOS))
                .anyMatch(then -> then != NodeCondition.LEADS);
    }

    void mark(Injection fault) {
        faults.add(fault);
    }

    Set<Injection> faults() {
        return faults;
    }

    Nodes nodes() {
        return nodes;
    }

    NodeLane lane(NodeState node) {
        return lanes.computeIfAbsent(node.id(), _ -> new NodeLane());
    }
}
