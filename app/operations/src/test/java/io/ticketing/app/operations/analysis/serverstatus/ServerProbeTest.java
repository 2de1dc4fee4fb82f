package io.ticketing.app.operations.analysis.serverstatus;

import static io.ticketing.app.operations.state.ClusterObservations.connected;
import static io.ticketing.app.operations.state.ClusterObservations.follows;
import static io.ticketing.app.operations.state.ClusterObservations.leads;
import static io.ticketing.app.operations.state.ClusterObservations.lost;
import static io.ticketing.app.operations.state.ClusterObservations.statisticsSignal;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.settings.names.OwnNames;
import io.ticketing.app.operations.state.ClusterObservations;
import io.ticketing.observer.ObserverSession;
import io.ticketing.observer.ObserverSubscription;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.NodeFigures;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ServerProbeTest {
    private final List<ObserverSubscription> subscriptions = new CopyOnWriteArrayList<>();
    private final AtomicInteger open = new AtomicInteger();

    private final class FakeSession implements ObserverSession {
        private final Consumer<Signal> signals;

        FakeSession(Consumer<Signal> signals) {
            this.signals = signals;
            open.incrementAndGet();
        }

        @Override
        public void subscribe(ObserverSubscription subscription) {
            subscriptions.add(subscription);
            if (subscription.keys()) {
                signals.accept(new Signal.Snapshot(List.of(), 0, System.nanoTime()));
            }
        }

        @Override
        public void close() {
            open.decrementAndGet();
        }
    }

    /** Probes a cluster of three nodes, of which those without statistics are down. */
    private ServerStatus probe(Map<Integer, NodeFigures.Builder> running) throws InterruptedException {
        return ServerProbe.probe(ClusterObservations.cluster(), OwnNames.NONE, (node, subscription, signals) -> {
            int slot = ClusterObservations.slotOf(node);
            FakeSession session = new FakeSession(signals);
            if (running.containsKey(slot)) {
                signals.accept(connected(slot));
                signals.accept(statisticsSignal(running.get(slot), System.nanoTime()));
                session.subscribe(subscription);
            } else {
                signals.accept(lost(slot, System.nanoTime()));
            }
            return session;
        });
    }

    @Test
    void aClusterIsAskedForNoEventsAndOnlyAFewContendedKeys() throws InterruptedException {
        var status = (ServerStatus.Answered)
                probe(Map.of(0, follows(1, 4, 9), 1, leads(1, 4, 9).setWaiters(12), 2, follows(1, 4, 9)));

        assertThat(status.leader()).contains("n1");
        assertThat(status.waiters()).hasValue(12);
        assertThat(status.needsAttention()).isFalse();
        assertThat(subscriptions).noneMatch(ObserverSubscription::events);
        assertThat(subscriptions)
                .filteredOn(ObserverSubscription::keys)
                .isNotEmpty()
                .allMatch(each -> each.contendedOnly() && each.firstCount() == ServerProbe.MAX_KEYS);
        assertThat(open).hasValue(0);
    }

    @Test
    void aNodeThatTheLeaderMissesIsAFinding() throws InterruptedException {
        NodeFigures.Builder leader = leads(1, 4, 9).setLeaderClaimMillis(600_000);
        leader.getFollowersBuilder(1).setSinceContactMillis(60_000);

        var status = (ServerStatus.Answered) probe(Map.of(0, follows(1, 4, 9), 1, leader));

        assertThat(status.answering()).isEqualTo(2);
        assertThat(status.findings()).extracting(Finding::kind).containsExactly(FindingKind.NODE_DOWN);
    }

    @Test
    @Tag("slow")
    void aClusterWithoutALeaderHasAFindingAndNoCountOfWaiters() throws InterruptedException {
        var status = (ServerStatus.Answered) probe(Map.of(0, follows(-1, 4, 9)));

        assertThat(status.waiters()).isEmpty();
        assertThat(status.findings()).extracting(Finding::kind).containsExactly(FindingKind.NO_LEADER);
    }

    @Test
    void aClusterThatIsDownIsUnreachableWithTheReason() throws InterruptedException {
        assertThat(probe(Map.of()))
                .isInstanceOfSatisfying(
                        ServerStatus.Unreachable.class,
                        down -> assertThat(down.reason().code()).isEqualTo("nobody.listens"));
    }
}
