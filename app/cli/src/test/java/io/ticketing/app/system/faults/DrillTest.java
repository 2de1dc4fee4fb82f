package io.ticketing.app.system.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ticketing.app.drills.cluster.ClusterPlan;
import io.ticketing.app.drills.cluster.FreePorts;
import io.ticketing.app.drills.cluster.LocalCluster;
import io.ticketing.app.drills.cluster.NodeEvents;
import io.ticketing.app.drills.faults.ChosenFault;
import io.ticketing.app.drills.faults.Fault;
import io.ticketing.app.drills.faults.FaultInjector;
import io.ticketing.app.drills.faults.LinkEnds;
import io.ticketing.app.drills.faults.LocalFaults;
import io.ticketing.app.drills.reports.DrillReportFormatter;
import io.ticketing.app.drills.results.DrillPlan;
import io.ticketing.app.drills.results.DrillResult;
import io.ticketing.app.drills.run.Drill;
import io.ticketing.app.operations.connection.tunnel.SharedTunnel;
import io.ticketing.app.system.manual.ExampleNodes;
import io.ticketing.observer.ObserverToken;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.WireVersion;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs short failover drills on real processes. It prints the measured times and asserts none of them. */
final class DrillTest {
    @TempDir
    private Path directory;

    @Test
    @Tag("clusters")
    void theClusterStaysCorrectAfterItsLeaderIsKilled() throws Exception {
        drill(Fault.SIGKILL);
    }

    @Test
    @Tag("clusters")
    @Tag("long")
    void theClusterStaysCorrectAfterItsLeaderCanNoLongerSend() throws Exception {
        drill(Fault.CUT_SENDING);
    }

    @Tag("failures")
    @ParameterizedTest
    @EnumSource(names = {"SIGTERM", "PAUSE", "CUT", "CUT_HEARING", "SLOW_NETWORK"})
    void theClusterStaysCorrectAfterRarerLeaderFaults(Fault fault) throws Exception {
        drill(fault);
    }

    @Tag("failures")
    @ParameterizedTest
    @ValueSource(strings = {"leader,follower", "follower,follower"})
    void oneBrokenLinkDoesNotChangeTheLeadershipAgainAndAgain(String ends) throws Exception {
        ChosenFault cut = ChosenFault.cutLink(LinkEnds.parse(ends, 3).orElseThrow());

        DrillResult result = drill(DrillPlan.of(cut, 4, 4, 20).light());

        // One change is allowed, because a busy machine can cause an election at any time.
        assertThat(result.leaderChanges().orElseThrow()).isLessThanOrEqualTo(1);
        assertThat(result.rateDuringFault()).isGreaterThan(result.rateBeforeFault() / 2);
    }

    @Test
    @Tag("clusters")
    @Tag("long")
    void aDrillFindsTheOldAndTheNewLeaderWithoutObserverPorts() throws Exception {
        ClusterPlan plan = FreePorts.planOn(WireVersion.V0_3, directory);
        try (LocalCluster cluster = new LocalCluster(plan, new NodeEvents() {})) {
            cluster.start();
            cluster.awaitCaughtUp(ObserverToken.NONE, Duration.ofMinutes(2));
            // A client port never answers as an observer port.
            DrillResult result = drill(
                            plan,
                            plan.clients(),
                            new LocalFaults(cluster, DrillTest::noTransfer),
                            shortPlan(Fault.SIGKILL))
                    .run();

            assertThat(result.newLeaderMillis()).isPresent();
            assertThat(result.violations()).isEmpty();
        }
    }

    @Test
    @Tag("clusters")
    void withoutTheFingerprintNoFaultIsCausedAndTheFingerprintIsNamed() throws Exception {
        ClusterPlan plan = planFor(Fault.TRANSFER);
        try (ExampleNodes _ = ExampleNodes.startCluster(plan)) {
            Drill drill = new Drill(
                    plan.clientOptions().withIdentity(Optional.empty()),
                    SharedTunnel.DIRECT,
                    plan.observers(),
                    ObserverToken.NONE,
                    new LocalFaults(new LocalCluster(plan, new NodeEvents() {}), DrillTest::noTransfer),
                    DrillPlan.of(Fault.TRANSFER, 2, 2, 1),
                    _ -> {});

            assertThatThrownBy(drill::run)
                    .hasMessageStartingWith("No fault was caused, because the cluster refused the load.")
                    .hasMessageContaining("TICKETING_IDENTITY_FINGERPRINT");
        }
    }

    private void drill(Fault fault) throws Exception {
        drill(shortPlan(fault));
    }

    private DrillResult drill(DrillPlan load) throws Exception {
        ClusterPlan plan = planFor(load.fault());
        try (LocalCluster cluster = new LocalCluster(plan, new NodeEvents() {})) {
            cluster.start();
            cluster.awaitCaughtUp(ObserverToken.NONE, Duration.ofMinutes(2));
            DrillResult result = drill(plan, plan.observers(), new LocalFaults(cluster, DrillTest::noTransfer), load)
                    .run();

            DrillReportFormatter.ENGLISH
                    .lines(result)
                    .forEach(line -> System.out.println(line.name() + ": " + line.value()));
            assertThat(result.violations()).isEmpty();
            assertThat(result.unchecked()).isEmpty();
            assertThat(result.firstGrantMillis()).isPresent();
            assertThat(result.injection().undoneNanos()).isPresent();
            assertThat(result.queueAfter()).containsExactlyInAnyOrderElementsOf(result.queueBefore());
            return result;
        }
    }

    private ClusterPlan planFor(Fault fault) {
        return fault.isNetworkFault()
                ? FreePorts.planOn(WireVersion.V0_4, directory, ClusterPlan::withCuts)
                : FreePorts.planOn(WireVersion.V0_4, directory);
    }

    private static Drill drill(ClusterPlan plan, List<HostPort> observers, FaultInjector faults, DrillPlan load) {
        return new Drill(
                plan.clientOptions(), SharedTunnel.DIRECT, observers, ObserverToken.NONE, faults, load, _ -> {});
    }

    private static DrillPlan shortPlan(Fault fault) {
        return new DrillPlan(fault, 8, 4, 10, 2, Duration.ofSeconds(1), Duration.ofSeconds(6), Duration.ofSeconds(3));
    }

    private static long noTransfer(int leaderSlot) throws IOException {
        throw new IOException("No transfer is asked for here, from node " + leaderSlot + ".");
    }
}
