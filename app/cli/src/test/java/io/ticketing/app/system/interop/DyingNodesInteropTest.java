package io.ticketing.app.system.interop;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.drills.cluster.ClusterPlan;
import io.ticketing.app.drills.cluster.FreePorts;
import io.ticketing.app.drills.cluster.LocalCluster;
import io.ticketing.app.drills.cluster.NodeEvents;
import io.ticketing.observer.ObserverToken;
import io.ticketing.protocol.WireVersion;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the published clients against three nodes that are killed one after another, starting with the leader. Two
 * clients must never hold the same key, and tokens must increase. Waits are far longer than an election, so no request
 * may fail that its client can retry. A request whose reply was lost with a node cannot always be retried; such
 * failures are only printed.
 */
@Tag("clients")
final class DyingNodesInteropTest {
    private static final String SECONDS = "18";
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @TempDir
    private Path directory;

    @Test
    void theRustClientKeepsExclusionWhileNodesAreKilled() throws Exception {
        RustClient.build();
        ClusterPlan plan = FreePorts.planOn(WireVersion.V0_4, directory);
        String said = whileNodesDie(plan, RustClient.PROGRAM, "endure", plan.addressList(), SECONDS);

        assertThat(said).contains("counters exact, tokens rising", " 0 timed out,");
    }

    @Test
    void thePythonClientKeepsExclusionWhileNodesAreKilled() throws Exception {
        PythonClient.install();
        ClusterPlan plan = FreePorts.planOn(WireVersion.V0_3, directory);
        String said = whileNodesDie(
                plan, PythonClient.PYTHON, PythonClient.CONTEND, plan.addressList(), "--seconds", SECONDS);

        // The client retries on its own. If a release succeeded but its reply was lost, the retry is answered "not
        // current".
        assertThat(said).contains("granted", "; 0 faults").doesNotContain("acquire ", "release not_connected");
    }

    private static String whileNodesDie(ClusterPlan plan, String... client) throws Exception {
        try (LocalCluster cluster = new LocalCluster(plan, new NodeEvents() {})) {
            cluster.start();
            cluster.awaitCaughtUp(ObserverToken.NONE, PATIENCE);
            try (NodeKiller killer = NodeKiller.start(cluster, new Random(17))) {
                Run run = Run.of(
                        120,
                        Map.of(
                                "TICKETING_IDENTITY_FINGERPRINT",
                                plan.fingerprint().toString()),
                        client);
                killer.end();
                System.out.println("nodes dying, " + killer.kills() + " killed, " + killer.leaderKills()
                        + " of them leading: " + run.output().strip());
                assertThat(run.exitCode()).as(run.output()).isZero();
                assertThat(killer.leaderKills()).isPositive();
                return run.output();
            }
        }
    }
}
