package io.ticketing.app.console.views.cluster;

import io.ticketing.app.console.fx.Frame;
import io.ticketing.app.drills.faults.Injection;
import io.ticketing.app.drills.results.DrillResult;
import io.ticketing.app.drills.run.GrantGap;
import io.ticketing.app.operations.state.LeaderChange;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.app.operations.state.Nodes;
import io.ticketing.app.operations.state.ObservedLeadership;
import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.protocol.HostPort;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Records the last ten minutes of a cluster: the role of each node over time, the grants and the outages. Times come
 * from the local monotonic clock.
 */
final class ClusterTimeline {
    static final long TENTH_NANOS = 100_000_000L;
    static final long KEPT_NANOS = TimeUnit.MINUTES.toNanos(10);

    private static final long PAUSE_NANOS = GrantGap.NOTABLE_NANOS;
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
    private final OutageCandidates candidates = new OutageCandidates();
    private final Map<Long, Injection> faultsByStart = new HashMap<>();
    private Nodes nodes = Nodes.NONE;
    private OptionalLong lastGrant = OptionalLong.empty();
    private OptionalLong loadedSince = OptionalLong.empty();

    /**
     * Sets whether the console's own test clients are continuously acquiring keys from now on. They do so on a locally
     * started cluster and during a drill.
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
        candidates.dropBefore(oldest);
        faults().removeIf(fault -> fault.undoneNanos().orElse(fault.atNanos()) < oldest);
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
            candidates.addInferred(new Downtime(Downtime.Kind.GRANT, before, atNanos));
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

    /** Adds the gaps between grants that the console's own clients have seen. */
    void measured(List<GrantGap> gaps) {
        gaps.forEach(gap -> candidates.addMeasured(new Downtime(Downtime.Kind.GRANT, gap.fromNanos(), gap.toNanos())));
    }

    /** Adds the outage of a finished drill, if its fault is on this timeline. */
    void measured(DrillResult result) {
        if (faultsByStart.containsKey(result.injection().atNanos())) {
            result.firstGrantMillis().ifPresent(millis -> {
                long endNanos = result.injection().atNanos() + TimeUnit.MILLISECONDS.toNanos(millis);
                long startNanos = endNanos - Math.round(result.outageMillis() * 1e6);
                candidates.addStored(
                        new Downtime(Downtime.Kind.GRANT, startNanos, endNanos),
                        result.faults().stream().anyMatch(Injection::onLeader));
            });
        }
    }

    /** Returns the outages that have ended, oldest first. */
    List<Downtime> outages(long nowNanos) {
        Optional<Downtime> ongoing = ongoing(nowNanos);
        Stream<Downtime> ofLeaders = leaderless()
                .filter(time -> time.toNanos() > nowNanos - KEPT_NANOS
                        && ongoing.filter(time::overlaps).isEmpty())
                .flatMap(time -> outageOf(time).stream());
        Stream<Downtime> ofFaults = faults().stream().flatMap(candidates::causedBy);
        return Stream.concat(Stream.concat(ofLeaders, ofFaults), candidates.stored().stream())
                .distinct()
                .sorted(Comparator.comparingLong(Downtime::toNanos))
                .toList();
    }

    /** Under the console's own load only the grants count, so that an outage never changes its number. */
    private Optional<Downtime> outageOf(Downtime leaderless) {
        return candidates.longest(leaderless).or(() -> Optional.of(leaderless)
                .filter(time -> !wasLoadedAt(time.fromNanos())));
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

    /** Adds a fault, or records that a known fault was undone. */
    void mark(Injection fault) {
        faultsByStart.merge(
                fault.atNanos(), fault, (known, next) -> known.undoneNanos().isPresent() ? known : next);
    }

    Collection<Injection> faults() {
        return faultsByStart.values();
    }

    Nodes nodes() {
        return nodes;
    }

    NodeLane lane(NodeState node) {
        return lanes.computeIfAbsent(node.id(), _ -> new NodeLane());
    }
}
