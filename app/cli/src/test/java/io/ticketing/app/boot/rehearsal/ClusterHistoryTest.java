package io.ticketing.app.boot.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.drills.cluster.ClusterPlan;
import io.ticketing.app.drills.cluster.LeadershipTransfers;
import io.ticketing.app.drills.cluster.LocalCluster;
import io.ticketing.app.drills.cluster.NodeEvents;
import io.ticketing.app.operations.analysis.LiveAnalysis;
import io.ticketing.app.operations.analysis.alarms.Threshold;
import io.ticketing.app.operations.analysis.statistics.activity.Marker;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.recording.history.Backfill;
import io.ticketing.app.operations.state.HistoryEvents;
import io.ticketing.app.operations.state.LeaderChange;
import io.ticketing.app.operations.state.Store;
import io.ticketing.app.operations.state.session.ObserveOnlyConnections;
import io.ticketing.client.AcquireRequest;
import io.ticketing.client.ConnectionState;
import io.ticketing.client.NettyTicketingClient;
import io.ticketing.observer.ObserverClient;
import io.ticketing.observer.ObserverToken;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("clusters")
class ClusterHistoryTest {
    private static final KeySet KEY = KeySet.of(Key.of("k"));
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @Test
    void aConsoleThatConnectsAfterALeaderChangeSeesTheEventsOfBothLeadersOnce() throws Exception {
        try (InProcessNodes nodes = InProcessNodes.start();
                Store store = new Store(System::nanoTime);
                LiveAnalysis analysis = new LiveAnalysis(store, System::nanoTime, InstantSource.system());
                Backfill _ = Backfill.into(analysis, store, _ -> {})) {
            ClusterPlan plan = nodes.plan();
            new LocalCluster(plan, new NodeEvents() {}).awaitCaughtUp(ObserverToken.NONE, PATIENCE);
            acquire(plan, 0);
            long queuedNanos = System.nanoTime();
            acquire(plan, 3);
            long timedOutNanos = System.nanoTime();
            int former = handOver(plan);
            acquire(plan, 2);
            analysis.alarms().watch(List.of(new Threshold.Waiters(0)));

            try (ObserveOnlyConnections _ = watch(store, plan)) {
                await().atMost(PATIENCE).until(() -> !store.state().earlier().equals(HistoryEvents.NONE));
                acquire(plan, 0);

                await().untilAsserted(() -> {
                    assertThat(analysis.insights().newest().events())
                            .as("a grant, two waits and a refusal")
                            .isEqualTo(2 + 3 + 3 + 2);
                    assertThat(Stream.concat(
                                    analysis.alarms().newest().current().stream(),
                                    analysis.alarms().newest().ended().stream()))
                            .anySatisfy(alarm ->
                                    assertThat(alarm.start().nowNanos()).isBetween(queuedNanos, timedOutNanos));
                });
                assertThat(analysis.insights().newest().missed()).isZero();
                assertThat(analysis.insights().newest().activity().markers())
                        .hasAtLeastOneElementOfType(Marker.NewLeader.class);
                assertThat(store.state().nodes().leadership().changes())
                        .extracting(LeaderChange::from)
                        .contains(former);
            }
        }
    }

    private static void acquire(ClusterPlan plan, int waitSeconds) {
        try (NettyTicketingClient client = NettyTicketingClient.open(plan.clientOptions())) {
            await().atMost(PATIENCE).until(() -> client.connection() instanceof ConnectionState.Connected);
            client.acquire(new AcquireRequest(KEY, waitSeconds, 200, System.nanoTime()))
                    .join();
        }
    }

    private static int handOver(ClusterPlan plan) throws IOException {
        try (Store store = new Store(System::nanoTime);
                ObserveOnlyConnections _ = watch(store, plan)) {
            int leader = await().atMost(PATIENCE)
                    .until(() -> store.state().nodes().leader(), Optional::isPresent)
                    .orElseThrow()
                    .slot();
            LeadershipTransfers.forPlan(plan).transferFrom(leader);
            await().atMost(PATIENCE)
                    .until(() -> store.state()
                            .nodes()
                            .leader()
                            .filter(next -> next.slot() != leader)
                            .isPresent());
            return leader;
        }
    }

    private static ObserveOnlyConnections watch(Store store, ClusterPlan plan) {
        Target target = Target.at(plan.client(0));
        return new ObserveOnlyConnections(
                store,
                target,
                (node, wanted, signals) -> ObserverClient.start(target.observerOptions(node, "test"), wanted, signals));
    }
}
