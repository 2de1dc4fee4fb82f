package io.ticketing.app.drills.timeline;

import io.ticketing.app.drills.faults.Injection;
import io.ticketing.app.drills.results.DrillResult;
import io.ticketing.app.drills.results.ExplainedGrantGaps;
import io.ticketing.app.drills.results.GrantGap;
import io.ticketing.app.drills.run.NodeRole;
import io.ticketing.app.drills.run.NodeRoles;
import io.ticketing.app.operations.analysis.TestTraffic;
import io.ticketing.app.operations.state.LeaderChange;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.app.operations.state.Nodes;
import io.ticketing.app.operations.state.ObservedLeadership;
import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.protocol.HostPort;
import java.util.ArrayList;
import java.util.Collection;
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
 * from the local monotonic clock. Use it from one thread.
 */
public final class ClusterTimeline {
    public static final long TENTH_NANOS = 100_000_000L;
    public static final long KEPT_NANOS = TimeUnit.MINUTES.toNanos(10);

    private static final long PAUSE_NANOS = GrantGap.NOTABLE_NANOS;
    /**
     * How long there may be no grant, while the console itself generates load, before an outage is shown. Events arrive
     * in batches, so the newest grant is always slightly old.
     */
    private static final long OVERDUE_NANOS = 8 * TENTH_NANOS;
    /** The gaps that have ended this long before the last grant show the pace of the cluster. */
    private static final long RECENT_NANOS = TimeUnit.SECONDS.toNanos(10);
    /**
     * The number of grants per second from which a cluster counts as busy. At a lower rate, a pause in the grants may
     * just mean that no client asked.
     */
    private static final int BUSY_GRANTS = 10;

    private final Map<HostPort, NodeRoles> lanes = new HashMap<>();
    private final NavigableMap<Long, Integer> grantsByTenth = new TreeMap<>();
    private final NavigableMap<Long, Integer> testGrantsByTenth = new TreeMap<>();

    /** The gaps between grants, none of which overlap, and whose grants they lie between. */
    private final Map<GrantGap, Downtime.Kind> gaps = new HashMap<>();

    /** The notable outages of finished drills, which need no cause here. Only a drill can date a fault by hand. */
    private final Set<GrantGap> ofResults = new HashSet<>();

    private final Map<Long, Injection> faultsByStart = new HashMap<>();
    private Nodes nodes = Nodes.NONE;
    private OptionalLong lastGrant = OptionalLong.empty();
    private OptionalLong loadedSince = OptionalLong.empty();
    private long lastLoadedNanos = Long.MIN_VALUE;

    /**
     * Sets whether the console's own test clients are continuously acquiring keys from now on. They do so on a locally
     * started cluster and during a drill.
     */
    public void setLoaded(boolean isLoaded, long nowNanos) {
        loadedSince = isLoaded ? OptionalLong.of(loadedSince.orElse(nowNanos)) : OptionalLong.empty();
        lastLoadedNanos = isLoaded ? nowNanos : lastLoadedNanos;
    }

    /** Adds the nodes' newest state and the events since the last call, before which this many have been missed. */
    public void accept(Nodes newest, List<ReportedEvent> events, long missedEvents, long nowNanos) {
        nodes = newest;
        nodes.all().forEach(node -> lane(node).observe(node, nowNanos));
        // There may have been grants that the console did not see, so the time since the last grant must not count as
        // an outage.
        boolean missed =
                missedEvents > 0 && leaderless().noneMatch(time -> time.toNanos() > lastGrant.orElse(nowNanos));
        if (missed || (loadedSince.isEmpty() && hasNoLiveNode())) {
            lastGrant = OptionalLong.empty();
        }
        for (ReportedEvent event : events) {
            if (event.kind() == ObservedEvent.Kind.GRANTED) {
                granted(event.atNanos(), TestTraffic.isTagged(event.keys().getFirst()));
            }
        }
        long oldest = nowNanos - KEPT_NANOS;
        grantsByTenth.headMap(tenthOf(oldest)).clear();
        testGrantsByTenth.headMap(tenthOf(oldest)).clear();
        gaps.keySet().removeIf(gap -> gap.toNanos() < oldest);
        ofResults.retainAll(gaps.keySet());
        faults().removeIf(fault -> fault.undoneNanos().orElse(fault.atNanos()) < oldest);
    }

    private boolean hasNoLiveNode() {
        return nodes.all().stream().noneMatch(NodeState::isLive);
    }

    private void granted(long atNanos, boolean isOfTest) {
        long before = lastGrant.orElse(atNanos);
        // A node that becomes leader again resends its old events.
        if (before - atNanos > PAUSE_NANOS) {
            return;
        }
        grantsByTenth.merge(tenthOf(atNanos), 1, Integer::sum);
        if (isOfTest) {
            testGrantsByTenth.merge(tenthOf(atNanos), 1, Integer::sum);
        } else if (wasLoadedAt(atNanos)) {
            // The test clients measure the outage, so a grant to another client does not end it.
            return;
        }
        // The test clients report their own gaps.
        if (atNanos - before > PAUSE_NANOS && !wasLoadedAt(atNanos) && wasBusyAt(before)) {
            add(new GrantGap(before, atNanos), Downtime.Kind.GRANT);
        }
        lastGrant = OptionalLong.of(Math.max(before, atNanos));
    }

    private void add(GrantGap gap, Downtime.Kind kind) {
        if (!gaps.containsKey(gap) && gaps.keySet().stream().noneMatch(gap::overlaps)) {
            gaps.put(gap, kind);
        }
    }

    private boolean wasLoadedAt(long nanos) {
        return loadedSince.orElse(Long.MAX_VALUE) <= nanos;
    }

    private boolean wasBusyAt(long nanos) {
        return sum(grantsByTenth, tenthOf(nanos) - 9, tenthOf(nanos) + 1) >= BUSY_GRANTS;
    }

    static long tenthOf(long nanos) {
        return Math.floorDiv(nanos, TENTH_NANOS);
    }

    private static int sum(NavigableMap<Long, Integer> byTenth, long fromTenth, long toTenth) {
        return byTenth.subMap(fromTenth, toTenth).values().stream().reduce(0, Integer::sum);
    }

    /** Returns whether the test clients have run since this time, so that outages and bars are about their grants. */
    public boolean hasTestLoadSince(long nanos) {
        return lastLoadedNanos >= nanos;
    }

    /** The grants of a short period, which is never part of a period without a grant. */
    public record Bar(long fromNanos, long toNanos, int grants) {}

    /** Returns the bars of the grants that the outages are about, for {@code count} periods of {@code tenths} each. */
    public List<Bar> bars(int count, int tenths, long nowNanos) {
        // Bars are aligned to fixed times, because they would otherwise flicker as the chart scrolls.
        long first = (Math.floorDiv(tenthOf(nowNanos), tenths) - count + 1) * tenths;
        NavigableMap<Long, Integer> shown =
                hasTestLoadSince(nowNanos - TENTH_NANOS * count * tenths) ? testGrantsByTenth : grantsByTenth;
        List<GrantGap> pauses = outages(nowNanos).stream()
                .filter(each -> each.kind() != Downtime.Kind.LEADER)
                .map(Downtime::gap)
                .toList();
        List<Bar> bars = new ArrayList<>();
        for (long tenth = first; tenth < first + (long) count * tenths; tenth += tenths) {
            long fromNanos = tenth * TENTH_NANOS;
            long toNanos = (tenth + tenths) * TENTH_NANOS;
            // A measured outage can contain grants that the leader made but that never reached a measuring client.
            for (GrantGap pause : pauses) {
                if (pause.fromNanos() < toNanos && pause.toNanos() > fromNanos) {
                    bars.add(bar(shown, fromNanos, pause.fromNanos()));
                    fromNanos = pause.toNanos();
                }
            }
            bars.add(bar(shown, fromNanos, toNanos));
        }
        bars.removeIf(bar -> bar.grants() == 0);
        return bars;
    }

    private static Bar bar(NavigableMap<Long, Integer> byTenth, long fromNanos, long toNanos) {
        return new Bar(
                fromNanos,
                toNanos,
                fromNanos < toNanos ? sum(byTenth, tenthOf(fromNanos), tenthOf(toNanos - 1) + 1) : 0);
    }

    /** Adds the gaps between grants that the console's own clients have seen. */
    public void measured(List<GrantGap> seen) {
        seen.forEach(gap -> add(gap, Downtime.Kind.TEST_GRANT));
    }

    /** Adds the outage of a finished drill if its fault is on this timeline. It replaces the gaps that it overlaps. */
    public void measured(DrillResult result) {
        if (faultsByStart.containsKey(result.injection().atNanos())) {
            result.outage().ifPresent(outage -> {
                gaps.keySet().removeIf(outage::overlaps);
                gaps.put(outage, Downtime.Kind.TEST_GRANT);
                if (outage.isNotable()) {
                    ofResults.add(outage);
                }
            });
        }
    }

    /** Returns the outages that have ended, oldest first. */
    public List<Downtime> outages(long nowNanos) {
        List<Long> newLeaders = leaderChanges().map(LeaderChange::atNanos).toList();
        // An outage that still lasts competes too, so that its cause does not get a shorter one meanwhile.
        List<GrantGap> all = Stream.concat(gaps.keySet().stream(), ongoing(nowNanos).map(Downtime::gap).stream())
                .toList();
        Set<GrantGap> found = new HashSet<>(ofResults);
        new ExplainedGrantGaps(faults(), List.of(), newLeaders).among(all).forEach(found::add);
        // Under the console's own load only the grants count, so that an outage never changes its number.
        Stream<Downtime> ofLeaders = leaderless()
                .filter(time -> !wasLoadedAt(time.fromNanos()) && found.stream().noneMatch(time::overlaps))
                .map(time -> new Downtime(Downtime.Kind.LEADER, time));
        Stream<Downtime> ofGrants = gaps.entrySet().stream()
                .filter(gap -> found.contains(gap.getKey()))
                .map(gap -> new Downtime(gap.getValue(), gap.getKey()));
        return Stream.concat(ofLeaders, ofGrants)
                .filter(each -> each.gap().toNanos() > nowNanos - KEPT_NANOS)
                .sorted(Comparator.comparingLong(each -> each.gap().toNanos()))
                .toList();
    }

    public Stream<LeaderChange> leaderChanges() {
        return nodes.leadership().changes().stream().filter(change -> !change.isFirst());
    }

    private Stream<GrantGap> leaderless() {
        return leaderChanges()
                .filter(change -> change.leaderlessNanos() > 0)
                .map(change -> new GrantGap(change.atNanos() - change.leaderlessNanos(), change.atNanos()));
    }

    /** Returns the outage that is still in progress, if any. */
    public Optional<Downtime> ongoing(long nowNanos) {
        ObservedLeadership leadership = nodes.leadership();
        boolean isVouchedFor = nodes.voucher()
                .filter(node -> node.vouchedNanos() >= leadership.seenNanos())
                .isPresent();
        boolean isLeaderless =
                !leadership.hasLeader() && !isVouchedFor && leadership.slot() != NodeState.NO_SLOT && !hasNoLiveNode();
        if (lastGrant.isPresent()) {
            long last = lastGrant.getAsLong();
            boolean endedWithLeader = isLeaderless && wasBusyAt(last) && leadership.seenNanos() - last < PAUSE_NANOS;
            if (endedWithLeader || (wasLoadedAt(last) && nowNanos - last > overdueNanos(last))) {
                Downtime.Kind kind = wasLoadedAt(nowNanos) ? Downtime.Kind.TEST_GRANT : Downtime.Kind.GRANT;
                return Optional.of(new Downtime(kind, new GrantGap(last, nowNanos)));
            }
        }
        return isLeaderless
                ? Optional.of(new Downtime(Downtime.Kind.LEADER, new GrantGap(leadership.seenNanos(), nowNanos)))
                : Optional.empty();
    }

    /**
     * With a slow network or slow disks, a working leader often leaves long gaps. The longest one does not count, because
     * it may have been an outage.
     */
    private long overdueNanos(long lastGrantNanos) {
        if (!nodes.leadership().hasLeader()) {
            return OVERDUE_NANOS;
        }
        long usualNanos = gaps.keySet().stream()
                .filter(gap -> gap.toNanos() > lastGrantNanos - RECENT_NANOS)
                .map(GrantGap::nanos)
                .sorted(Comparator.reverseOrder())
                .skip(1)
                .findFirst()
                .orElse(0L);
        return Math.max(OVERDUE_NANOS, 2 * usualNanos);
    }

    /**
     * Returns whether a leader change was an election, and not a transfer of leadership. An election is assumed if the
     * old leader had stopped leading shortly before the change. Apart from that, the two look the same from outside.
     */
    public boolean wasElection(LeaderChange change) {
        return nodes.all().stream()
                .filter(node -> node.slot() == change.from())
                .map(node -> lane(node).at(change.atNanos() - PAUSE_NANOS))
                .anyMatch(then -> then != NodeRole.LEADER);
    }

    /** Adds a fault, or records that a known fault was undone. */
    public void mark(Injection fault) {
        faultsByStart.merge(
                fault.atNanos(), fault, (known, next) -> known.undoneNanos().isPresent() ? known : next);
    }

    public Collection<Injection> faults() {
        return faultsByStart.values();
    }

    public Nodes nodes() {
        return nodes;
    }

    public NodeRoles lane(NodeState node) {
        return lanes.computeIfAbsent(node.id(), _ -> new NodeRoles());
    }
}
