package io.ticketing.app.drills.plans;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.drills.faults.ChosenFault;
import io.ticketing.app.drills.faults.ClickedFault;
import io.ticketing.app.drills.faults.Fault;
import io.ticketing.app.drills.faults.Injection;
import io.ticketing.app.drills.faults.NodeChoice;
import io.ticketing.app.drills.faults.PlacedFault;
import io.ticketing.app.drills.faults.clients.ClientFault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ClickedPlanTest {
    private static final long SECOND = 1_000_000_000L;

    @Test
    void thePlanKeepsTheIntervalsAndDurationsAndNamesNodesByRole() {
        List<ClickedFault> clicks = List.of(
                new ClickedFault(
                        new ClickedFault.OnNode(PlacedFault.of(Fault.SIGKILL, 2), true),
                        600 * SECOND,
                        OptionalLong.of(604 * SECOND)),
                new ClickedFault(new ClickedFault.OnClient(ClientFault.PAUSE, 2), 601 * SECOND, OptionalLong.empty()),
                new ClickedFault(
                        new ClickedFault.OnNode(PlacedFault.of(Fault.PAUSE, 0), false),
                        610 * SECOND,
                        OptionalLong.empty()));
        assertThat(ClickedPlan.of(3, clicks, 617 * SECOND).faults())
                .containsExactly(
                        PlannedFault.at(
                                Duration.ofSeconds(2),
                                new PlannedFault.OnNode(Fault.SIGKILL, NodeChoice.LEADER),
                                Optional.of(Duration.ofSeconds(4))),
                        PlannedFault.at(
                                Duration.ofSeconds(3),
                                new PlannedFault.OnClient(ClientFault.PAUSE, OptionalInt.of(2)),
                                Optional.empty()),
                        PlannedFault.at(
                                Duration.ofSeconds(12),
                                new PlannedFault.OnNode(Fault.PAUSE, NodeChoice.FOLLOWER),
                                Optional.of(Duration.ofSeconds(7))));
    }

    @Test
    void aLinkIsSavedByTheRolesOfItsEndsAndASlowNetworkWithItsDelay() {
        List<ClickedFault> clicks = Stream.of(
                        PlacedFault.cutLink(0, 2),
                        PlacedFault.cutLink(3, 1),
                        PlacedFault.slowNetwork(4, Duration.ofMillis(20)))
                .map(fault -> Injection.of(fault, SECOND, 2))
                .map(begun -> new ClickedFault(
                        new ClickedFault.OnNode(begun.placed(), begun.onLeader()), SECOND, OptionalLong.empty()))
                .toList();

        assertThat(PlanWriter.write(ClickedPlan.of(5, clicks, 2 * SECOND)))
                .containsSubsequence(
                        "between: leader, follower", "between: follower, follower", "node: follower", "delay: 20ms");
    }

    private static ClickedFault whileNodeZeroLeads(PlacedFault fault, int fromSeconds, int toSeconds) {
        return new ClickedFault(
                new ClickedFault.OnNode(fault, fault.hits(0)),
                fromSeconds * SECOND,
                OptionalLong.of(toSeconds * SECOND));
    }

    @Test
    void aSecondFaultOfOneFollowerIsSavedByNumbersSoThatItHitsNoOtherNode() {
        List<ClickedFault> clicks = List.of(
                whileNodeZeroLeads(PlacedFault.cutLink(0, 1), 1, 9),
                whileNodeZeroLeads(PlacedFault.of(Fault.SIGKILL, 1), 5, 9),
                whileNodeZeroLeads(PlacedFault.of(Fault.TRANSFER, 0), 20, 20));

        assertThat(PlanWriter.write(ClickedPlan.of(3, clicks, 30 * SECOND)))
                .containsSubsequence("between: 0, 1", "node: 1", "node: leader");
    }

    @Test
    void aFollowerWhoseFaultWasUndoneIsSavedByItsRoleAgain() {
        List<ClickedFault> clicks = List.of(
                whileNodeZeroLeads(PlacedFault.cutLink(0, 1), 1, 4),
                whileNodeZeroLeads(PlacedFault.of(Fault.SIGKILL, 1), 5, 9));

        assertThat(PlanWriter.write(ClickedPlan.of(3, clicks, 30 * SECOND)))
                .containsSubsequence("between: leader, follower", "node: follower");
    }

    @Test
    void everyFaultThatCanBeClickedIsReadBackFromTheFile() {
        List<ClickedFault> clicks = new ArrayList<>();
        for (Fault fault : Fault.values()) {
            if (fault != Fault.BY_HAND) {
                clicks.add(new ClickedFault(
                        new ClickedFault.OnNode(
                                ChosenFault.of(fault, new NodeChoice.Slot(1))
                                        .placements(OptionalInt.of(0), List.of(2))
                                        .getFirst(),
                                false),
                        clicks.size() * 1_234_567_891L,
                        OptionalLong.empty()));
            }
        }
        for (ClientFault fault : ClientFault.values()) {
            long atNanos = clicks.size() * 1_234_567_891L;
            clicks.add(new ClickedFault(new ClickedFault.OnClient(fault, 1), atNanos, OptionalLong.of(atNanos)));
        }
        FaultPlan plan = ClickedPlan.of(5, clicks, 60 * SECOND);
        assertThat(PlanReader.read("plan.yaml", PlanWriter.write(plan))).isEqualTo(new PlanReader.Valid(plan));
    }
}
