package io.ticketing.app.drills.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ticketing.client.AcquireOutcome;
import io.ticketing.client.AcquireRequest;
import io.ticketing.client.ClientOptions;
import io.ticketing.client.NettyTicketingClient;
import io.ticketing.client.TicketingClient;
import io.ticketing.observer.ObserverToken;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.WireVersion;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a local cluster with real node processes. */
final class LocalClusterTest {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @TempDir
    private Path directory;

    private final Map<Integer, Integer> exitCodes = new ConcurrentHashMap<>();
    private final AtomicInteger serving = new AtomicInteger();
    private final AtomicInteger leader = new AtomicInteger(-1);

    @Test
    @Tag("clusters")
    void aKilledNodeIsNamedAndCanRestartWhileTheOthersServeBothWires() throws Exception {
        ClusterPlan plan = FreePorts.planOn(List.of(WireVersion.V0_4, WireVersion.V0_3), directory);
        try (LocalCluster cluster = new LocalCluster(plan, new Notes());
                LeaderWatch _ = watchLeaders(plan)) {
            cluster.start();
            await().atMost(PATIENCE).until(() -> serving.get() == 3 && leader.get() >= 0);
            long token = acquire(plan, "stock");

            int killed = leader.get();
            cluster.node(killed).kill();
            await().atMost(PATIENCE).until(() -> exitCodes.containsKey(killed) && leader.get() != killed);
            assertThat(exitCodes).containsOnlyKeys(killed);
            assertThat(acquire(plan, "other")).isGreaterThan(token);
            assertThat(acquire(plan, WireVersion.V0_3, "third")).isGreaterThan(token);
            assertThatThrownBy(() -> cluster.awaitCaughtUp(ObserverToken.NONE, Duration.ofSeconds(4)))
                    .hasMessageContaining("after 4 s: ")
                    .hasMessageContaining("node " + killed + " does not answer")
                    .hasMessageContaining("The last output of node " + killed + " was: ");

            cluster.node(killed).start();
            await().atMost(PATIENCE).until(() -> serving.get() == 4);
            cluster.awaitCaughtUp(ObserverToken.NONE, PATIENCE);
        }
        await().atMost(PATIENCE).until(() -> exitCodes.size() == 3);
    }

    @Test
    @Tag("clusters")
    @Tag("long")
    void aPausedLeaderIsReplacedAndKeepsRunningAfterItResumes() throws IOException {
        ClusterPlan plan = FreePorts.planOn(WireVersion.V0_3, directory);
        try (LocalCluster cluster = new LocalCluster(plan, new Notes());
                LeaderWatch _ = watchLeaders(plan)) {
            cluster.start();
            await().atMost(PATIENCE).until(() -> leader.get() >= 0);
            int paused = leader.get();
            cluster.node(paused).pause();
            await().atMost(PATIENCE).until(() -> leader.get() != paused);
            long token = acquire(plan, "stock");
            cluster.node(paused).resume();
            assertThat(acquire(plan, "other")).isGreaterThan(token);
        }
        await().atMost(PATIENCE).until(() -> exitCodes.size() == 3);
        assertThat(exitCodes.values()).containsOnly(0);
    }

    @Test
    @Tag("clusters")
    void aKilledLeaderIsReplacedWithoutWaitingForTheElectionTimeout() throws Exception {
        ClusterPlan plan = FreePorts.planOn(WireVersion.V0_4, directory);
        ClusterPlan patient = plan.withTls(plan.tls(), List.of("--election-timeout-ms", "300000..600000"));
        try (LocalCluster cluster = new LocalCluster(plan, new Notes());
                LocalCluster patientNodes = new LocalCluster(patient, new Notes());
                LeaderWatch _ = watchLeaders(plan)) {
            cluster.start();
            cluster.awaitCaughtUp(ObserverToken.NONE, PATIENCE);
            await().atMost(PATIENCE).until(() -> leader.get() >= 0);
            // Restart the followers one by one with the very long election timeouts. With those timeouts from the
            // start, no first leader would be elected.
            List<Integer> usual = new ArrayList<>(List.of(0, 1, 2));
            while (usual.size() > 1) {
                int follower = usual.getFirst() == leader.get() ? usual.removeLast() : usual.removeFirst();
                cluster.node(follower).stop();
                assertThat(cluster.node(follower).awaitExit(PATIENCE.toSeconds()))
                        .isTrue();
                patientNodes.node(follower).start();
                cluster.awaitCaughtUp(ObserverToken.NONE, PATIENCE);
            }
            long token = acquire(plan, "stock");

            int first = leader.get();
            (usual.contains(first) ? cluster : patientNodes).node(first).kill();
            await().atMost(PATIENCE).until(() -> leader.get() != first);
            assertThat(acquire(plan, "other")).isGreaterThan(token);
        }
    }

    @Test
    @Tag("clusters")
    void aNodeWithAnUnwritableLogFileStillReportsThatItServes() throws IOException {
        ClusterPlan plan = FreePorts.planOn(WireVersion.V0_4, directory);
        Files.createDirectories(plan.logFile(0));
        try (LocalCluster cluster = new LocalCluster(plan, new Notes())) {
            cluster.node(0).start();

            await().atMost(PATIENCE).until(() -> serving.get() == 1);
        }
    }

    @Test
    void portsThatAreTakenAreNamedAndNothingStarts() throws IOException {
        ClusterPlan plan = FreePorts.planOn(WireVersion.V0_4, directory);
        try (ServerSocket _ = new ServerSocket(plan.observer(1).port());
                LocalCluster cluster = new LocalCluster(plan, new Notes())) {
            assertThatThrownBy(cluster::start)
                    .hasMessageContaining(plan.observer(1).toString());
            assertThat(cluster.node(0).isRunning()).isFalse();
        }
    }

    @Test
    @Tag("clusters")
    void aNodeExitsWhenItsParentIsGone() throws Exception {
        ClusterPlan plan = FreePorts.planOn(WireVersion.V0_4, directory);
        ProcessBuilder builder = NodeProcessLauncher.with(plan.arguments(0));
        builder.environment()
                .put("TICKETING_IDENTITY_FINGERPRINT", plan.fingerprint().toString());
        Process node = builder.redirectOutput(ProcessBuilder.Redirect.DISCARD).start();

        node.getOutputStream().close();
        assertThat(node.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
        assertThat(node.exitValue()).isZero();
    }

    private LeaderWatch watchLeaders(ClusterPlan plan) {
        return LeaderWatch.open(plan.observers(), ObserverToken.NONE, plan.tls(), (slot, _, _) -> leader.set(slot));
    }

    private static long acquire(ClusterPlan plan, String key) {
        return acquire(plan, plan.wire(), key);
    }

    private static long acquire(ClusterPlan plan, WireVersion wire, String key) {
        ClientOptions options = ClientOptions.to(plan.client(0))
                .withAddresses(plan.clients(wire))
                .withIdentity(wire == WireVersion.V0_4 ? Optional.of(plan.fingerprint()) : Optional.empty());
        try (TicketingClient client = NettyTicketingClient.open(options)) {
            // A leader that stalls is replaced. The outcome of its open request is then unknown, and that request may
            // hold its key.
            AtomicInteger tries = new AtomicInteger();
            AcquireOutcome outcome = await().atMost(PATIENCE)
                    .until(
                            () -> client.acquire(new AcquireRequest(
                                            KeySet.of(Key.of(key + tries.incrementAndGet())), 120, 200, 7))
                                    .join(),
                            told -> !(told instanceof AcquireOutcome.Unknown));
            assertThat(outcome).isInstanceOf(AcquireOutcome.Granted.class);
            return ((AcquireOutcome.Granted) outcome).fencingToken();
        }
    }

    private final class Notes implements NodeEvents {
        @Override
        public void onServing(int slot, long pid) {
            serving.incrementAndGet();
        }

        @Override
        public void onExit(int slot, int exitCode, List<String> lastLines) {
            exitCodes.put(slot, exitCode);
        }
    }
}
