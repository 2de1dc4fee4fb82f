package io.ticketing.app.drills.plans;

import io.ticketing.app.drills.faults.ChosenFault;
import io.ticketing.app.drills.faults.ClickedFault;
import io.ticketing.app.drills.faults.Fault;
import io.ticketing.app.drills.faults.NodeChoice;
import io.ticketing.app.drills.faults.PlacedFault;
import io.ticketing.app.drills.run.LocalLab;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/** Turns the faults that the user clicked in the console into a plan. */
public final class ClickedPlan {
    /** The time of the first fault. How long the user watched before the first click is of no interest. */
    private static final Duration LEAD_TIME = Duration.ofSeconds(2);

    private static final Duration MIN_DURATION = Duration.ofMillis(100);

    private ClickedPlan() {}

    /**
     * Returns a plan that keeps the intervals between the clicks. It names nodes by their role, because another run may
     * elect another leader. If the roles cannot describe the clicks, it names all nodes by their number.
     *
     * @param nowNanos the end of the nodes' faults that still last
     */
    public static FaultPlan of(int nodes, List<ClickedFault> clicks, long nowNanos) {
        List<ClickedFault> ordered = clicks.stream()
                .sorted(Comparator.comparingLong(ClickedFault::atNanos))
                .toList();
        boolean needsNumbers = IntStream.range(0, ordered.size())
                .anyMatch(index -> hitsFaultyFollower(ordered.get(index), ordered.subList(0, index)));
        return FaultPlan.of(
                nodes,
                LocalLab.WIRE,
                ordered.stream()
                        .map(click ->
                                planned(click, needsNumbers, ordered.getFirst().atNanos(), nowNanos))
                        .toList());
    }

    /** In a plan, a follower is one without a fault, so such a click would be played on another node. */
    private static boolean hitsFaultyFollower(ClickedFault click, List<ClickedFault> earlier) {
        return click.target() instanceof ClickedFault.OnNode node
                && followersOf(node)
                        .anyMatch(slot -> earlier.stream().anyMatch(other -> lastsOn(other, slot, click.atNanos())));
    }

    private static IntStream followersOf(ClickedFault.OnNode node) {
        IntStream peer = node.fault().peer().stream();
        return role(node).equals(NodeChoice.LEADER)
                ? peer
                : IntStream.concat(IntStream.of(node.fault().slot()), peer);
    }

    private static boolean lastsOn(ClickedFault click, int slot, long atNanos) {
        return click.target() instanceof ClickedFault.OnNode node
                && node.fault().hits(slot)
                && node.fault().fault().isUndone()
                && click.undoneNanos().orElse(Long.MAX_VALUE) > atNanos;
    }

    private static PlannedFault planned(ClickedFault click, boolean needsNumbers, long firstNanos, long nowNanos) {
        Duration time = LEAD_TIME.plus(between(firstNanos, click.atNanos()));
        Duration lasted = between(click.atNanos(), click.undoneNanos().orElse(nowNanos));
        Optional<Duration> duration = Optional.of(lasted.compareTo(MIN_DURATION) < 0 ? MIN_DURATION : lasted);
        return switch (click.target()) {
            case ClickedFault.OnNode node ->
                PlannedFault.at(
                        time,
                        new PlannedFault.OnNode(needsNumbers ? byNumber(node) : byRole(node)),
                        duration.filter(_ -> node.fault().fault().isUndone()));
            case ClickedFault.OnClient client ->
                PlannedFault.at(
                        time,
                        new PlannedFault.OnClient(client.fault(), OptionalInt.of(client.ordinal())),
                        duration.filter(_ -> client.fault().hasDuration()
                                && click.undoneNanos().isPresent()));
        };
    }

    private static ChosenFault byRole(ClickedFault.OnNode node) {
        PlacedFault placed = node.fault();
        return new ChosenFault(placed.fault(), role(node), placed.link().map(_ -> NodeChoice.FOLLOWER), placed.delay());
    }

    private static ChosenFault byNumber(ClickedFault.OnNode node) {
        PlacedFault placed = node.fault();
        return placed.fault() == Fault.TRANSFER
                ? byRole(node)
                : new ChosenFault(
                        placed.fault(),
                        new NodeChoice.Slot(placed.slot()),
                        placed.link().map(link -> new NodeChoice.Slot(link.other(placed.slot()))),
                        placed.delay());
    }

    /** A plan can take the leadership only from the leader, even if the click came just after an election. */
    private static NodeChoice role(ClickedFault.OnNode node) {
        return node.onLeader() || node.fault().fault() == Fault.TRANSFER ? NodeChoice.LEADER : NodeChoice.FOLLOWER;
    }

    private static Duration between(long fromNanos, long toNanos) {
        return Duration.ofNanos(toNanos - fromNanos).truncatedTo(ChronoUnit.MILLIS);
    }
}
