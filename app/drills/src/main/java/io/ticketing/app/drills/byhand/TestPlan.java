package io.ticketing.app.drills.byhand;

import io.ticketing.app.drills.faults.ChosenFault;
import io.ticketing.app.drills.faults.Fault;
import io.ticketing.app.drills.faults.Injection;
import io.ticketing.app.drills.faults.NodeChoice;
import io.ticketing.app.drills.faults.PlacedFault;
import io.ticketing.app.drills.faults.clients.ClickedFault;
import io.ticketing.app.drills.plans.FaultPlan;
import io.ticketing.app.drills.plans.PlanReader;
import io.ticketing.app.drills.plans.PlannedFault;
import io.ticketing.app.drills.plans.PlannedRequest;
import io.ticketing.app.drills.plans.SavedTest;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Turns the record of a test into a plan that repeats it. */
public final class TestPlan {
    private static final Duration MIN_DURATION = Duration.ofMillis(100);

    /** A node that fails counts as absent from its last report, which may be this much older than its fault. */
    private static final long REPORT_NANOS = TimeUnit.MILLISECONDS.toNanos(400);

    /** A fault that still lasts is undone only after the outcomes have been compared. */
    private static final long LASTING_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final TestRecord test;
    private final long fromNanos;
    private final long toNanos;
    private final List<Step> steps = new ArrayList<>();

    /** A fault of the plan, with the fault of a node that it repeats. */
    private record Step(PlannedFault planned, Optional<Injection> ofNode) {}

    private TestPlan(TestRecord test) {
        this.test = test;
        this.fromNanos = test.fromNanos();
        this.toNanos = test.toNanos();
    }

    /**
     * Returns a plan that keeps the intervals of the test. It names nodes by their role, because another run may elect
     * another leader.
     */
    public static FaultPlan of(TestRecord test) {
        return new TestPlan(test).plan();
    }

    private FaultPlan plan() {
        Deque<ClickedFault> clicks = new ArrayDeque<>(test.clientFaults());
        for (TestFault fault : test.faults()) {
            while (!clicks.isEmpty() && clicks.getFirst().atNanos() < fault.atNanos()) {
                steps.add(step(clicks.removeFirst()));
            }
            steps.add(step(fault.injection()));
        }
        clicks.forEach(click -> steps.add(step(click)));
        steps.subList(Math.min(steps.size(), PlanReader.MAX_ENTRIES), steps.size())
                .clear();
        List<PlannedRequest> requests = new PlanOfRequests(
                        test, this::time, (slot, atNanos) -> choice(slot, atNanos, leads(slot, atNanos)))
                .requests();
        return FaultPlan.of(
                test.lanes().size() > 3 ? 5 : 3,
                test.wire(),
                steps.stream().map(Step::planned).toList(),
                new SavedTest(
                        requests,
                        Optional.of(time(toNanos)).filter(_ -> !requests.isEmpty()),
                        OptionalInt.of(test.leaders().size()),
                        test.longestOutage()));
    }

    /** Returns the time of an instant in the plan. What had begun before the test begins with it. */
    private Duration time(long nanos) {
        return Duration.ofNanos(Math.max(nanos, test.sinceNanos()) - fromNanos).truncatedTo(ChronoUnit.MILLIS);
    }

    private static boolean lastsAt(Injection fault, long nanos) {
        return fault.fault().isUndone()
                && fault.atNanos() <= nanos
                && fault.undoneNanos().orElse(Long.MAX_VALUE) > nanos;
    }

    private Step step(Injection fault) {
        PlannedFault planned = PlannedFault.at(
                time(fault.atNanos()),
                new PlannedFault.OnNode(byRole(fault)),
                duration(fault.atNanos(), fault.undoneNanos().orElse(toNanos + LASTING_NANOS))
                        .filter(_ -> fault.fault().isUndone()));
        return new Step(planned, Optional.of(fault));
    }

    private Step step(ClickedFault click) {
        PlannedFault planned = PlannedFault.at(
                time(click.atNanos()),
                new PlannedFault.OnClient(click.fault(), OptionalInt.of(click.ordinal())),
                duration(click.atNanos(), click.undoneNanos().orElse(toNanos))
                        .filter(_ -> click.fault().hasDuration()
                                && click.undoneNanos().isPresent()));
        return new Step(planned, Optional.empty());
    }

    private Optional<Duration> duration(long startNanos, long endNanos) {
        Duration lasted = time(endNanos).minus(time(startNanos));
        return Optional.of(lasted.compareTo(MIN_DURATION) < 0 ? MIN_DURATION : lasted);
    }

    /** A plan can take the leadership only from the leader, even if the click came just after an election. */
    private ChosenFault byRole(Injection fault) {
        PlacedFault placed = fault.placed();
        return new ChosenFault(
                placed.fault(),
                fault.fault() == Fault.TRANSFER
                        ? NodeChoice.LEADER
                        : choice(fault.slot(), fault.atNanos(), fault.onLeader()),
                fault.peer().stream()
                        .mapToObj(peer -> choice(peer, fault.atNanos(), false))
                        .findFirst(),
                placed.delay());
    }

    /** A node with a fault is named by that, because it is no follower for a plan, and may lose the leadership at any time. */
    private NodeChoice choice(int slot, long atNanos, boolean wasLeader) {
        Optional<NodeChoice> ofFault = IntStream.range(0, steps.size())
                .filter(index -> steps.get(index)
                        .ofNode
                        .filter(each -> each.placed().hits(slot) && lastsAt(each, atNanos))
                        .filter(each -> each.peer().isEmpty() || !wasLeader)
                        .isPresent())
                .<NodeChoice>mapToObj(index -> new NodeChoice.OfFault(index + 1))
                .findFirst();
        boolean hasLeader = test.lanes().stream()
                .anyMatch(
                        lane -> lane.leadsAt(atNanos) || (lane.slot() == slot && lane.leadsAt(atNanos - REPORT_NANOS)));
        return ofFault.orElse(!hasLeader ? NodeChoice.HEALTHY : wasLeader ? NodeChoice.LEADER : NodeChoice.FOLLOWER);
    }

    private boolean leads(int slot, long atNanos) {
        return test.lanes().stream().anyMatch(lane -> lane.slot() == slot && lane.leadsAt(atNanos));
    }
}
