package io.ticketing.app.drills.byhand;

import io.ticketing.app.drills.faults.Fault;
import io.ticketing.app.drills.faults.Injection;
import io.ticketing.app.drills.faults.clients.ClickedFault;
import io.ticketing.app.drills.plans.PlanReader;
import io.ticketing.app.drills.plans.RepeatedPlan;
import io.ticketing.app.drills.results.DrillRecord;
import io.ticketing.app.drills.results.DrillResult;
import io.ticketing.app.drills.run.DrillPhase;
import io.ticketing.app.drills.run.DrillProgress;
import io.ticketing.app.drills.run.Lab;
import io.ticketing.app.drills.run.LabStatus;
import io.ticketing.app.drills.run.NodeRoles;
import io.ticketing.app.drills.timeline.ClusterTimeline;
import io.ticketing.app.drills.timeline.Downtime;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.LeaderChange;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.app.operations.state.RequestEntry;
import io.ticketing.observer.ReportedEvent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps the record of a failover test on the connected cluster, beside the cluster's timeline of the last minutes. Use it
 * from one thread.
 */
public final class TestRecorder {
    /** A console may be connected for days, so a step after this much calm begins another test, unless a lock or a wait lasts. */
    static final long IDLE_NANOS = TimeUnit.HOURS.toNanos(1);

    /** The timeline forgets after ten minutes, so its outages are copied at this interval. */
    private static final long COPY_NANOS = TimeUnit.MINUTES.toNanos(1);

    private static final int MAX_OUTAGES = 2 * PlanReader.MAX_ENTRIES;

    private final ClusterTimeline timeline = new ClusterTimeline();
    private final ObservedFaults observed = new ObservedFaults();
    private final NavigableMap<Long, Injection> injected = new TreeMap<>();
    private final NavigableMap<Long, RequestEntry> requests = new TreeMap<>();
    private final List<Downtime> outages = new ArrayList<>();
    private ConsoleState state = ConsoleState.EMPTY;
    private List<ClickedFault> clicked = List.of();
    private List<DrillRecord> results = List.of();
    private Optional<DrillRecord> newestResult = Optional.empty();
    private Optional<RepeatedPlan> repeated = Optional.empty();
    private long sinceNanos;
    private long copiedNanos;

    /** Begins a test at this instant. */
    public TestRecorder(long nowNanos) {
        this.sinceNanos = nowNanos;
        this.copiedNanos = nowNanos;
    }

    public ClusterTimeline timeline() {
        return timeline;
    }

    /** Begins another test. It takes over the locks, the waits and the faults that still last. */
    public void beginAnew(long nowNanos) {
        sinceNanos = nowNanos;
        repeated = Optional.empty();
        requests.values().removeIf(entry -> entry.startedNanos() < nowNanos && !isOpenAt(entry, nowNanos));
    }

    private static boolean isOpenAt(RequestEntry entry, long nanos) {
        return entry.isRunning() || entry.isHeldAt(nanos);
    }

    /** Adds the console's newest state, and the events since the last call. */
    public void accept(ConsoleState next, List<ReportedEvent> events, long missedEvents, long nowNanos) {
        timeline.accept(next.nodes(), events, missedEvents, nowNanos);
        observed.accept(timeline, nowNanos);
        if (!next.requests().equals(state.requests())) {
            next.requests().stream()
                    .filter(entry -> !entry.origin().isByActor())
                    .filter(entry -> requests.containsKey(entry.id())
                            || entry.startedNanos() >= sinceNanos
                            || isOpenAt(entry, nowNanos))
                    .forEach(entry -> requests.put(entry.id(), entry));
            keepNewest(requests);
        }
        state = next;
        if (nowNanos - copiedNanos > COPY_NANOS) {
            copyOutages(nowNanos);
        }
    }

    private static void keepNewest(NavigableMap<Long, ?> entries) {
        while (entries.size() > PlanReader.MAX_ENTRIES) {
            entries.pollFirstEntry();
        }
    }

    /** A recent outage can still be replaced by a better measurement, so the timeline's version of it counts. */
    private void copyOutages(long nowNanos) {
        long recentNanos = Math.max(copiedNanos - 2 * COPY_NANOS, nowNanos - ClusterTimeline.KEPT_NANOS);
        outages.removeIf(outage -> outage.gap().toNanos() > recentNanos);
        timeline.outages(nowNanos).stream()
                .filter(outage -> outage.gap().toNanos() > recentNanos)
                .forEach(outages::add);
        outages.subList(0, Math.max(0, outages.size() - MAX_OUTAGES)).clear();
        copiedNanos = nowNanos;
    }

    /**
     * Adds the faults that this program causes, and what its test clients have measured.
     *
     * @param lab the cluster's controls, if this program has started it
     * @param stored the results of all drills, newest first
     */
    public void follow(Optional<Lab> lab, Optional<DrillProgress> drill, List<DrillRecord> stored, long nowNanos) {
        Optional<LabStatus> status = lab.map(Lab::status);
        timeline.setLoaded(
                lab.isPresent()
                        || drill.filter(progress -> progress.grants() > 0 && progress.phase() != DrillPhase.CHECKING)
                                .isPresent(),
                nowNanos);
        drill.flatMap(DrillProgress::injection).ifPresent(timeline::mark);
        status.ifPresent(known -> known.injections().forEach(timeline::mark));
        timeline.faults().stream()
                .filter(fault -> fault.fault() != Fault.BY_HAND)
                .forEach(fault -> injected.put(fault.atNanos(), fault));
        keepNewest(injected);
        // The local cluster's own clients keep running during a drill, but the drill's clients decide its result.
        drill.map(DrillProgress::gaps).or(() -> status.map(LabStatus::gaps)).ifPresent(timeline::measured);
        clicked = lab.map(there -> there.application().clicked()).orElse(List.of());
        results = stored;
        if (!newestResult.equals(stored.stream().findFirst())) {
            newestResult = stored.stream().findFirst();
            newestResult.map(DrillRecord::result).ifPresent(timeline::measured);
        }
    }

    /** Notes that this test was the repetition of a plan. */
    public void repeated(RepeatedPlan plan) {
        repeated = Optional.of(plan);
    }

    /** Returns the test so far. */
    public TestRecord record(ClockMapping now) {
        TestRecord whole = sinceTheStart(now);
        long[] starts = whole.starts().sorted().toArray();
        for (int index = starts.length - 1; index > 0; index--) {
            if (starts[index] - starts[index - 1] > IDLE_NANOS && !whole.hasOpenRequestAt(starts[index])) {
                beginAnew(starts[index]);
                return sinceTheStart(now);
            }
        }
        return whole;
    }

    private TestRecord sinceTheStart(ClockMapping now) {
        copyOutages(now.nowNanos());
        List<TestRecord.NewLeader> leaders = timeline.leaderChanges()
                .filter(change -> change.atNanos() >= sinceNanos)
                .sorted(Comparator.comparingLong(LeaderChange::atNanos))
                .map(change -> new TestRecord.NewLeader(change, timeline.wasElection(change)))
                .toList();
        List<TestFault> faults = faults(leaders);
        return new TestRecord(
                state,
                now,
                sinceNanos,
                state.nodes().all().stream().map(this::laneOf).toList(),
                faults,
                clicked.stream().filter(click -> click.atNanos() >= sinceNanos).toList(),
                leaders,
                Stream.concat(outages.stream(), timeline.ongoing(now.nowNanos()).stream())
                        .filter(outage -> outage.gap().toNanos() > sinceNanos)
                        .toList(),
                List.copyOf(requests.values()),
                checksOf(faults),
                repeated);
    }

    private TestRecord.Lane laneOf(NodeState node) {
        NodeRoles roles = timeline.lane(node);
        return new TestRecord.Lane(node.slot(), node.name(), new TreeMap<>(roles.changes()), roles.restarts());
    }

    private List<TestFault> faults(List<TestRecord.NewLeader> leaders) {
        List<LeaderChange> takeovers = leaders.stream()
                .filter(leader -> !leader.wasElection())
                .map(TestRecord.NewLeader::change)
                .toList();
        List<TestFault> all = Stream.concat(
                        injected.values().stream().map(fault -> new TestFault(fault, false)),
                        observed.apartFrom(injected.values(), takeovers).stream()
                                .map(fault -> new TestFault(fault, true)))
                .filter(fault -> fault.injection().lasts()
                        || fault.injection().undoneNanos().orElse(fault.atNanos()) >= sinceNanos)
                .sorted(Comparator.comparingLong(TestFault::atNanos))
                .toList();
        return all.subList(Math.max(0, all.size() - PlanReader.MAX_ENTRIES), all.size());
    }

    private List<DrillResult> checksOf(List<TestFault> faults) {
        Set<Long> starts = faults.stream().map(TestFault::atNanos).collect(Collectors.toSet());
        return results.reversed().stream()
                .map(DrillRecord::result)
                .filter(result -> result.faults().stream().anyMatch(fault -> starts.contains(fault.atNanos())))
                .toList();
    }
}
