package io.ticketing.app.operations.recording.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.operations.analysis.Analysis;
import io.ticketing.app.operations.analysis.AnalysisRequest;
import io.ticketing.app.operations.analysis.InsightSnapshot;
import io.ticketing.app.operations.analysis.LiveAnalysis;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.platform.Fuses;
import io.ticketing.app.operations.settings.names.DeclaredKeys;
import io.ticketing.app.operations.state.HistoryEvents;
import io.ticketing.app.operations.state.Store;
import io.ticketing.app.operations.state.session.ObserveOnlyConnections;
import io.ticketing.app.operations.testing.Servers;
import io.ticketing.client.AcquireRequest;
import io.ticketing.client.TicketingClient;
import io.ticketing.observer.ObserverClient;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.server.TicketingServer;
import java.time.Duration;
import java.time.InstantSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The console reads a real server's history again while the locks go on, which takes some heartbeats. */
@Tag("slow")
class HistoryReloadTest {
    private int grants;

    @Test
    void afterAnInternalErrorTheAnalysisKnowsEveryEventOnceAndTheStoreIsLeftAlone() {
        try (TicketingServer server = Servers.start();
                TicketingClient client = Servers.client(server);
                Store store = new Store(System::nanoTime);
                LiveAnalysis live = new LiveAnalysis(store, System::nanoTime, InstantSource.system());
                Backfill _ = Backfill.into(live, store, _ -> {});
                ObserveOnlyConnections _ = observe(store, server)) {
            acquireAnotherKey(client);
            await().until(() -> !store.state().earlier().equals(HistoryEvents.NONE));
            HistoryEvents first = store.state().earlier();

            var _ = store.ask((_, _) -> {
                live.continueWith(stoppedAnalysis());
                return true;
            });
            await().until(() -> live.insights().newest().diagnosis().scope().hasFailed());
            await().pollInterval(Duration.ofMillis(10)).until(() -> {
                acquireAnotherKey(client);
                return !live.insights().newest().diagnosis().scope().hasFailed();
            });

            await().untilAsserted(() -> {
                InsightSnapshot insight = live.insights().newest();
                assertThat(insight.events()).isEqualTo(2L * grants);
                assertThat(insight.missed()).isZero();
                assertThat(insight.activity().held().values()).endsWith((double) grants);
                assertThat(insight.diagnosis().scope().loading()).isEmpty();
            });
            assertThat(store.state().earlier()).isSameAs(first);
        }
    }

    /** Returns an analysis that has failed long enough ago to begin afresh at once. */
    @SuppressWarnings("NullAway")
    private static Analysis stoppedAnalysis() {
        AnalysisRequest request = new AnalysisRequest();
        Analysis analysis = new Analysis(request, Analysis::systemWallMillis);
        analysis.onFailure((_, _) -> {});
        request.query(query -> query.withDeclared(null));
        analysis.refresh(System.nanoTime() - Fuses.REST_NANOS);
        request.query(query -> query.withDeclared(DeclaredKeys.NONE));
        return analysis;
    }

    private void acquireAnotherKey(TicketingClient client) {
        grants++;
        client.acquire(new AcquireRequest(KeySet.of(Key.of("job:" + grants)), 0, 200, grants))
                .join();
    }

    private static ObserveOnlyConnections observe(Store store, TicketingServer server) {
        Target target = new Target(
                "",
                server.addresses().getFirst().address(),
                server.observerAddress().orElseThrow());
        return new ObserveOnlyConnections(
                store,
                target,
                (node, subscription, signals) ->
                        ObserverClient.start(target.observerOptions(node, "test"), subscription, signals));
    }
}
