package io.ticketing.app.system.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ticketing.app.drills.cluster.ClusterPlan;
import io.ticketing.app.drills.cluster.FreePorts;
import io.ticketing.app.drills.cluster.LocalCluster;
import io.ticketing.app.drills.cluster.NodeEvents;
import io.ticketing.app.drills.faults.Fault;
import io.ticketing.app.drills.faults.FaultInjector;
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

/** Runs short failover drills on real processes. It prints the measured times and asserts only correctness. */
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
    @EnumSource(names = {"SIGTERM", "PAUSE", "CUT", "CUT_HEARING"})
    void theClusterStaysCorrectAfterRarerLeaderFaults(Fault fault) throws Exception {
        drill(fault);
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
                            plan, plan.clients(), new LocalFaults(cluster, DrillTest::noTransfer), Fault.SIGKILL)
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
        ClusterPlan plan = planFor(fault);
        try (LocalCluster cluster = new LocalCluster(plan, new NodeEvents() {})) {
            cluster.start();
            cluster.awaitCaughtUp(ObserverToken.NONE, Duration.ofMinutes(2));
            DrillResult result = drill(plan, plan.observers(), new LocalFaults(cluster, DrillTest::noTransfer), fault)
                    .run();

            DrillReportFormatter.ENGLISH
                    .lines(result)
                    .forEach(line -> System.out.println(line.name() + ": " + line.value()));
            assertThat(result.violations()).isEmpty();
            assertThat(result.unchecked()).isEmpty();
            assertThat(result.firstGrantMillis()).isPresent();
            assertThat(result.injection().undoneNanos()).isPresent();
            assertThat(result.queueAfter()).containsExactlyInAnyOrderElementsOf(result.queueBefore());
        }
    }

    private ClusterPlan planFor(Fault fault) {
        return fault.isCut()
                ? FreePorts.planOn(WireVersion.V0_4, directory, ClusterPlan::withCuts)
                : FreePorts.planOn(WireVersion.V0_4, directory);
    }

    private static Drill drill(ClusterPlan plan, List<HostPort> observers, FaultInjector faults, Fault fault) {
        return new Drill(
                plan.clientOptions(),
                SharedTunnel.DIRECT,
                observers,
                ObserverToken.NONE,
                faults,
                new DrillPlan(fault, 8, 4, 10, 2, Duration.ofSeconds(1), Duration.ofSeconds(6), Duration.ofSeconds(3)),
                _ -> {});
    }

    private static long noTransfer(int leaderSlot) throws IOException {
        throw new IOException("No transfer is asked for here, from node " + leaderSlot + ".");
    }
}
