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
import io.ticketing.app.drills.run.NodeRole;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Turns the record of a test into a plan that repeats it. */
public final class TestPlan {
    private static final Duration MIN_DURATION = Duration.ofMillis(100);

    /** A fault that still lasts is undone only after the outcomes have been compared. */
    private static final long LASTING_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final TestRecord test;
    private final long fromNanos;
    private final long toNanos;
    private final List<Injection> ofNodes;
    private final boolean needsNumbers;

    /** A fault of the plan, with the fault of a node that it repeats. */
    private record Step(PlannedFault planned, long atNanos, Optional<Injection> ofNode) {}

    private TestPlan(TestRecord test) {
        this.test = test;
        this.fromNanos = test.fromNanos();
        this.toNanos = test.toNanos();
        this.ofNodes = test.faults().stream().map(TestFault::injection).toList();
        this.needsNumbers = IntStream.range(0, ofNodes.size())
                .anyMatch(index -> hitsFaultyFollower(ofNodes.get(index), ofNodes.subList(0, index)));
    }

    /**
     * Returns a plan that keeps the intervals of the test. It names nodes by their role, because another run may elect
     * another leader. If the roles cannot describe the faults, it names all nodes by their number.
     */
    public static FaultPlan of(TestRecord test) {
        return new TestPlan(test).plan();
    }

    private FaultPlan plan() {
        List<Step> steps = Stream.concat(
                        ofNodes.stream().map(this::step),
                        test.clientFaults().stream().map(this::step))
                .sorted(Comparator.comparingLong(Step::atNanos))
                .limit(PlanReader.MAX_ENTRIES)
                .toList();
        List<PlannedRequest> requests =
                new PlanOfRequests(test, this::time, (slot, atNanos) -> recipient(slot, atNanos, steps)).requests();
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

    /** In a plan, a follower is one without a fault, so such a fault would be played on another node. */
    private static boolean hitsFaultyFollower(Injection fault, List<Injection> earlier) {
        IntStream peer = fault.peer().stream();
        IntStream followers =
                role(fault).equals(NodeChoice.LEADER) ? peer : IntStream.concat(IntStream.of(fault.slot()), peer);
        return followers.anyMatch(slot ->
                earlier.stream().anyMatch(other -> other.placed().hits(slot) && lastsAt(other, fault.atNanos())));
    }

    private static boolean lastsAt(Injection fault, long nanos) {
        return fault.fault().isUndone()
                && fault.atNanos() <= nanos
                && fault.undoneNanos().orElse(Long.MAX_VALUE) > nanos;
    }

    private Step step(Injection fault) {
        PlannedFault planned = PlannedFault.at(
                time(fault.atNanos()),
                new PlannedFault.OnNode(needsNumbers ? byNumber(fault) : byRole(fault)),
                duration(fault.atNanos(), fault.undoneNanos().orElse(toNanos + LASTING_NANOS))
                        .filter(_ -> fault.fault().isUndone()));
        return new Step(planned, fault.atNanos(), Optional.of(fault));
    }

    private Step step(ClickedFault click) {
        PlannedFault planned = PlannedFault.at(
                time(click.atNanos()),
                new PlannedFault.OnClient(click.fault(), OptionalInt.of(click.ordinal())),
                duration(click.atNanos(), click.undoneNanos().orElse(toNanos))
                        .filter(_ -> click.fault().hasDuration()
                                && click.undoneNanos().isPresent()));
        return new Step(planned, click.atNanos(), Optional.empty());
    }

    private Optional<Duration> duration(long startNanos, long endNanos) {
        Duration lasted = time(endNanos).minus(time(startNanos));
        return Optional.of(lasted.compareTo(MIN_DURATION) < 0 ? MIN_DURATION : lasted);
    }

    private static ChosenFault byRole(Injection fault) {
        PlacedFault placed = fault.placed();
        return new ChosenFault(
                placed.fault(), role(fault), placed.link().map(_ -> NodeChoice.FOLLOWER), placed.delay());
    }

    private static ChosenFault byNumber(Injection fault) {
        PlacedFault placed = fault.placed();
        return placed.fault() == Fault.TRANSFER
                ? byRole(fault)
                : new ChosenFault(
                        placed.fault(),
                        new NodeChoice.Slot(placed.slot()),
                        placed.link().map(link -> new NodeChoice.Slot(link.other(placed.slot()))),
                        placed.delay());
    }

    /** A plan can take the leadership only from the leader, even if the click came just after an election. */
    private static NodeChoice role(Injection fault) {
        return fault.onLeader() || fault.fault() == Fault.TRANSFER ? NodeChoice.LEADER : NodeChoice.FOLLOWER;
    }

    private PlannedRequest.Recipient recipient(int slot, long atNanos, List<Step> steps) {
        OptionalInt fault = IntStream.range(0, steps.size())
                .filter(index -> steps.get(index)
                        .ofNode
                        .filter(each -> each.slot() == slot && lastsAt(each, atNanos))
                        .isPresent())
                .findFirst();
        if (fault.isPresent()) {
            return new PlannedRequest.ToFaultyNode(fault.getAsInt() + 1);
        }
        boolean leads = test.lanes().stream()
                .filter(lane -> lane.slot() == slot)
                .flatMap(lane -> Stream.ofNullable(lane.roles().floorEntry(atNanos)))
                .anyMatch(role -> role.getValue() == NodeRole.LEADER);
        return new PlannedRequest.ToNode(leads ? NodeChoice.LEADER : NodeChoice.FOLLOWER);
    }
}
