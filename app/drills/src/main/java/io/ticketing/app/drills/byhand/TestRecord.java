package io.ticketing.app.drills.byhand;

import io.ticketing.app.drills.faults.clients.ClickedFault;
import io.ticketing.app.drills.plans.RepeatedPlan;
import io.ticketing.app.drills.plans.RequestOutcome;
import io.ticketing.app.drills.results.DrillResult;
import io.ticketing.app.drills.results.GrantGap;
import io.ticketing.app.drills.run.NodeRole;
import io.ticketing.app.drills.timeline.ChartMark;
import io.ticketing.app.drills.timeline.Downtime;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.LeaderChange;
import io.ticketing.app.operations.state.LockEnd;
import io.ticketing.app.operations.state.OwnLock;
import io.ticketing.app.operations.state.RequestEntry;
import io.ticketing.client.ConnectionState;
import io.ticketing.protocol.WireVersion;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * One failover test: what was done to a cluster, what the tester asked of it, and what came of both. All lists are in the
 * order of time, and instants use the local monotonic clock. This record is immutable.
 *
 * @param state the console's state when the record was taken
 * @param now the moment at which the record was taken
 * @param sinceNanos when the recording of this test began; a lock or a fault that lasted then may be older
 * @param checks the test clients' results for the injected faults, as far as they are finished
 * @param repeated the comparison with the saved test, if this one has repeated a plan
 */
public record TestRecord(
        ConsoleState state,
        ClockMapping now,
        long sinceNanos,
        List<Lane> lanes,
        List<TestFault> faults,
        List<ClickedFault> clientFaults,
        List<NewLeader> leaders,
        List<Downtime> outages,
        List<RequestEntry> requests,
        List<DrillResult> checks,
        Optional<RepeatedPlan> repeated) {
    /** The time before the first step and after the last. How long the tester watched then is of no interest. */
    private static final long LEAD_NANOS = TimeUnit.SECONDS.toNanos(2);

    private static final long TAIL_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** A node's roles by their start, and the instants at which it was seen to have restarted. */
    public record Lane(int slot, String name, NavigableMap<Long, NodeRole> roles, List<Long> restarts) {
        boolean leadsAt(long nanos) {
            Map.Entry<Long, NodeRole> role = roles.floorEntry(nanos);
            return role != null && role.getValue() == NodeRole.LEADER;
        }
    }

    public record NewLeader(LeaderChange change, boolean wasElection) {
        long atNanos() {
            return change.atNanos();
        }
    }

    public boolean isEmpty() {
        return faults.isEmpty() && clientFaults.isEmpty() && leaders.isEmpty() && requests.isEmpty();
    }

    /** Returns the start of the test, from which the page and the plan count their times. */
    public long fromNanos() {
        return starts().min().orElse(now.nowNanos()) - LEAD_NANOS;
    }

    /** Returns when each fault, leader and request has begun, or the test if that is later. */
    LongStream starts() {
        return Stream.of(
                        faults.stream().map(TestFault::atNanos),
                        clientFaults.stream().map(ClickedFault::atNanos),
                        leaders.stream().map(NewLeader::atNanos),
                        requests.stream().map(RequestEntry::startedNanos))
                .flatMap(instants -> instants)
                .mapToLong(nanos -> Math.max(sinceNanos, nanos));
    }

    /** Returns the end of the test: soon after the last change. What still lasts counts for an idle hour at most. */
    public long toNanos() {
        long nowNanos = now.nowNanos();
        long lastingNanos = starts().max().orElse(nowNanos) + TestRecorder.IDLE_NANOS;
        long lastNanos = Stream.of(
                        faults.stream()
                                .map(TestFault::injection)
                                .map(fault -> fault.lasts()
                                        ? lastingNanos
                                        : fault.undoneNanos().orElse(fault.atNanos())),
                        clientFaults.stream().map(click -> click.undoneNanos().orElse(click.atNanos())),
                        leaders.stream().map(NewLeader::atNanos),
                        lanes.stream().flatMap(lane -> lane.restarts.stream()),
                        outages.stream().map(outage -> outage.gap().toNanos()),
                        requests.stream().map(entry -> entry.isRunning() ? lastingNanos : lastChangeOf(entry)))
                .flatMap(instants -> instants)
                .max(Comparator.naturalOrder())
                .orElse(nowNanos);
        return Math.min(nowNanos, lastNanos + TAIL_NANOS);
    }

    private long lastChangeOf(RequestEntry entry) {
        return Math.max(
                Math.max(entry.startedNanos(), entry.endedNanos()),
                lockEndOf(entry).orElse(Long.MIN_VALUE));
    }

    /** Returns whether an earlier request was still waiting, or its lock was held, at this instant. */
    boolean hasOpenRequestAt(long nanos) {
        return requests.stream()
                .filter(entry -> entry.startedNanos() < nanos)
                .anyMatch(entry -> entry.isRunning()
                        || lastChangeOf(entry) >= nanos
                        || (entry.grantedLock().isPresent() && lockEndOf(entry).isEmpty()));
    }

    /** Returns what has become of the request during this test. A wait that had ended before is no part of that. */
    List<RequestOutcome> outcomeOf(RequestEntry entry) {
        boolean hadEnded = !entry.isRunning() && entry.endedNanos() < sinceNanos;
        return RequestOutcome.of(entry, sinceNanos, now.nowNanos()).stream()
                .filter(outcome -> !hadEnded || outcome != RequestOutcome.PLACE_KEPT)
                .toList();
    }

    /** Returns whether a plan has sent this request in the place of another client. */
    boolean isStandIn(RequestEntry entry) {
        return repeated.filter(plan -> plan.isStandIn(entry.id())).isPresent();
    }

    /** Returns when this acquire's lock has ended, if it has got one that has. */
    OptionalLong lockEndOf(RequestEntry entry) {
        return entry.lossAt(now.nowNanos()).or(() -> entry.grantedLock().flatMap(OwnLock::end)).stream()
                .mapToLong(LockEnd::atNanos)
                .findFirst();
    }

    /** Returns the acquire whose token this release has, if it is part of the test. */
    Optional<RequestEntry> lockOf(RequestEntry release) {
        return requests.stream()
                .filter(entry -> !release.isAcquire()
                        && entry.key().equals(release.key())
                        && entry.isGrantOf(release.fencingToken()))
                .findFirst();
    }

    /** Returns the wire on which the requests were sent, or else that of the console's connection. */
    public WireVersion wire() {
        return requests.stream()
                .flatMap(entry -> entry.attempts().stream())
                .map(attempt -> attempt.request().wire())
                .findFirst()
                .orElse(
                        state.client() instanceof ConnectionState.Connected connected
                                ? connected.wire()
                                : WireVersion.V0_3);
    }

    /** Returns the length of the longest outage, in whole milliseconds. */
    public Optional<Duration> longestOutage() {
        return GrantGap.longest(outages.stream().map(Downtime::gap))
                .map(gap -> Duration.ofMillis(Math.round(gap.millis())));
    }

    /** Returns the injected faults for which the test clients have no result yet. */
    public List<TestFault> unchecked() {
        return faults.stream()
                .filter(fault -> !fault.isObserved()
                        && checks.stream()
                                .flatMap(check -> check.faults().stream())
                                .noneMatch(checked -> checked.atNanos() == fault.atNanos()))
                .toList();
    }

    /** Returns the changes of leader and the restarts, for a chart. */
    public Stream<ChartMark> nodeMarkers() {
        return Stream.concat(
                leaders.stream().map(leader -> ChartMark.ofLeader(leader.change, leader.wasElection)),
                lanes.stream().flatMap(lane -> lane.restarts.stream().map(at -> ChartMark.ofRestart(lane.name, at))));
    }
}
