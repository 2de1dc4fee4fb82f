package io.ticketing.app.cli.inspect;

import static io.ticketing.app.operations.state.ClusterObservations.cluster;
import static io.ticketing.app.operations.state.ClusterObservations.connected;
import static io.ticketing.app.operations.state.ClusterObservations.follows;
import static io.ticketing.app.operations.state.ClusterObservations.leads;
import static io.ticketing.app.operations.state.ClusterObservations.lost;
import static io.ticketing.app.operations.state.ClusterObservations.observer;
import static io.ticketing.app.operations.state.ClusterObservations.statisticsSignal;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.cli.base.connection.ObservedTable;
import io.ticketing.app.cli.base.terminal.Printer;
import io.ticketing.app.operations.state.Observations;
import io.ticketing.observer.ObserverSession;
import io.ticketing.observer.ObserverSubscription;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.KeyOrder;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests what commands observe of a cluster whose nodes are scripted fakes, in virtual time. */
class ObservedClusterTest {
    private static final Key KEY = Key.of("order:42");
    private static final ReportedKey COPY = Observations.held(KEY, 7, 1, "a:1");
    private static final ReportedKey CONTENDED = Observations.held(KEY, 7, 1, "a:1", Observations.waiter(2, "b:1"));
    private static final ObserverSubscription ORDERS =
            new ObserverSubscription("order:", false, false, 0, KeyOrder.KEY_ORDER_KEY, Set.of(), true, false, 1_000);

    private final Map<HostPort, Consumer<Signal>> sessions = new ConcurrentHashMap<>();
    private final Map<HostPort, ObserverSubscription> asked = new ConcurrentHashMap<>();
    private final StringWriter err = new StringWriter();
    private final LinkNotices notices = new LinkNotices(new Printer(new PrintWriter(err), false));
    private long nowNanos = 1;
    private long stepNanos;

    @AutoClose
    private final ObservedTable observed =
            new ObservedTable(cluster(), ORDERS, this::observe, () -> nowNanos += stepNanos);

    private ObserverSession observe(HostPort node, ObserverSubscription first, Consumer<Signal> signals) {
        asked.put(node, first);
        sessions.put(node, signals);
        return new ObserverSession() {
            @Override
            public void subscribe(ObserverSubscription next) {
                asked.put(node, next);
            }

            @Override
            public void close() {}
        };
    }

    @BeforeEach
    void awaitSessions() {
        await().until(() -> sessions.size() == 3);
    }

    private Optional<ObservedTable.EventsOfNode> report(int slot, Signal signal) throws InterruptedException {
        Objects.requireNonNull(sessions.get(observer(slot))).accept(signal);
        Optional<ObservedTable.EventsOfNode> told = observed.next(0);
        notices.report(observed.nodes());
        return told;
    }

    private void join(int slot, NodeFigures.Builder figures) throws InterruptedException {
        report(slot, connected(slot));
        report(slot, statisticsSignal(figures, nowNanos));
    }

    private void answerWith(int slot, ReportedKey key) throws InterruptedException {
        await().until(() -> Objects.requireNonNull(asked.get(observer(slot))).keys());
        report(slot, Observations.snapshot(key));
    }

    @Test
    void theWaitAfterACrashIsToldOnceAndSoIsItsEnd() throws InterruptedException {
        join(1, leads(1, 1, 5));
        answerWith(1, CONTENDED);
        for (long millis : new long[] {30_000, 29_000, 0, 0}) {
            report(1, statisticsSignal(leads(1, 1, 5).setGraceMillis(millis), nowNanos));
        }

        assertThat(err.toString().lines())
                .satisfiesExactly(
                        line -> assertThat(line).contains("grants nothing for another 30"),
                        line -> assertThat(line).endsWith("The wait after the crash is over."));
    }

    @Test
    void aSilentServerIsAwaitedForTheRequestedTimeout() throws InterruptedException {
        stepNanos = 1_000_000_000L;
        assertThat(observed.snapshot(2)).isEmpty();
        assertThat(nowNanos).isLessThan(10 * stepNanos);
    }

    @Test
    void aSnapshotInProgressGetsALongerTimeout() throws InterruptedException {
        stepNanos = 1_000_000_000L;
        join(1, leads(1, 1, 5));
        long askedNanos = nowNanos;

        assertThat(observed.snapshot(2)).isEmpty();
        assertThat(nowNanos - askedNanos).isGreaterThan(16 * stepNanos);
        assertThat(observed.problem()).contains("has not sent all its keys within 18 s");
    }

    @Test
    void aFollowerThatAnswersFirstIsNotTakenForTheCluster() throws InterruptedException {
        join(0, follows(1, 1, 5));
        report(0, Observations.snapshot(COPY));
        assertThat(observed.keys()).isEmpty();

        join(1, leads(1, 1, 5));
        answerWith(1, CONTENDED);

        assertThat(observed.snapshot(0)).contains(List.of(CONTENDED));
        assertThat(asked.values())
                .filteredOn(ObserverSubscription::keys)
                .extracting(ObserverSubscription::keyPrefix)
                .containsExactly("order:");
        assertThat(observed.problem() + err).isEmpty();
    }

    @Test
    void theFirstEventsOfANewLeaderAreReportedBeforeItIsKnownToLead() throws InterruptedException {
        join(0, leads(0, 1, 5));
        join(1, follows(0, 1, 5));

        assertThat(asked.values()).hasSize(3).allMatch(ObserverSubscription::events);
        assertThat(report(1, Observations.eventsSignal(Observations.granted(KEY, 8, 7, 2, nowNanos))))
                .map(ObservedTable.EventsOfNode::node)
                .contains("n1");
    }

    @Test
    void whileTheLeaderIsUnobservableTheMostAdvancedReplicaIsShownAndLabelled() throws InterruptedException {
        join(0, follows(2, 1, 4));
        join(1, follows(2, 1, 5));
        report(2, lost(2, nowNanos));
        assertThat(observed.isFromFollower()).isFalse();

        nowNanos += TimeUnit.SECONDS.toNanos(5);
        report(2, lost(2, nowNanos));
        answerWith(1, COPY);
        assertThat(observed.snapshot(0)).contains(List.of(COPY));
        assertThat(observed.problem())
                .contains("from n1", "does not know the waiters", "The leader n2 cannot be observed");

        join(2, leads(2, 1, 5));
        answerWith(2, CONTENDED);
        assertThat(observed.keys()).containsExactly(CONTENDED);
        assertThat(observed.problem()).isEmpty();
        assertThat(err.toString().lines()).hasSize(2).endsWith("ticketing: n2 leads now.");
    }

    @Test
    void anAskedFollowerGivesItsOwnKeysThoughTheLeadersAreKnown() throws InterruptedException {
        observed.askOnly(0);
        join(1, leads(1, 1, 5));
        answerWith(1, CONTENDED);
        assertThat(observed.snapshot(0)).isEmpty();

        join(0, follows(1, 1, 4));
        answerWith(0, COPY);

        assertThat(observed.snapshot(0)).contains(List.of(COPY));
        assertThat(observed.problem()).contains("from n0, which is not the leader");
    }

    @Test
    void aRestartedNodeWithoutALeaderSaysThatItsKeysMayBeThoseOfItsSnapshot() throws InterruptedException {
        observed.askOnly(0);
        join(0, follows(-1, 1, 0).setLogUnapplied(true));
        answerWith(0, COPY);

        assertThat(observed.snapshot(0)).isPresent();
        assertThat(observed.problem()).contains("may be as old as its last snapshot");
    }

    @Test
    void anAskedLeaderGivesItsKeysAlsoAfterItHasSteppedDown() throws InterruptedException {
        observed.askOnly(1);
        join(1, leads(1, 1, 5));
        answerWith(1, COPY);
        assertThat(observed.snapshot(0)).contains(List.of(COPY));
        assertThat(observed.problem()).isEmpty();

        report(1, statisticsSignal(follows(-1, 1, 5), nowNanos));

        assertThat(observed.snapshot(0)).contains(List.of(COPY));
        assertThat(observed.isFromFollower()).isTrue();
    }

    @Test
    void keysGetAWarningAsSoonAsTheirLeaderHasSteppedDown() throws InterruptedException {
        join(0, follows(1, 1, 5));
        join(2, follows(1, 1, 5));
        join(1, leads(1, 1, 5));
        answerWith(1, COPY);
        assertThat(observed.snapshot(0)).contains(List.of(COPY));
        assertThat(observed.warning()).isEmpty();

        for (int slot = 0; slot < 3; slot++) {
            report(slot, statisticsSignal(follows(-1, 1, 5), nowNanos));
        }

        assertThat(observed.warning()).get().asString().startsWith("These keys may be out of date.");
    }

    @Test
    void noOtherNodeAnswersForAnAskedNodeThatIsDownOrDoesNotExist() throws InterruptedException {
        observed.askOnly(2);
        join(1, leads(1, 1, 5));
        answerWith(1, COPY);
        report(2, lost(2, nowNanos));

        assertThat(observed.snapshot(0)).isEmpty();
        assertThat(observed.problem()).contains(observer(2).toString());
        assertThat(observed.lacksAskedNode()).isFalse();

        observed.askOnly(3);
        assertThat(observed.snapshot(0)).isEmpty();
        assertThat(observed.lacksAskedNode()).isTrue();
    }

    @Test
    void catchUpAppliesAllPendingUpdatesAtOnce() throws InterruptedException {
        join(1, leads(1, 1, 5));
        answerWith(1, COPY);
        List.of(Observations.gone(KEY), statisticsSignal(leads(1, 1, 6), nowNanos), Observations.shows(CONTENDED))
                .forEach(Objects.requireNonNull(sessions.get(observer(1))));

        observed.catchUp();

        assertThat(observed.keys()).containsExactly(CONTENDED);
    }

    @Test
    void whenNoNodeAnswersEachIsNamed() throws InterruptedException {
        for (int slot = 0; slot < 3; slot++) {
            report(slot, lost(slot, nowNanos));
        }

        assertThat(observed.snapshot(0)).isEmpty();
        assertThat(observed.problem())
                .contains(
                        observer(0).toString(),
                        observer(1).toString(),
                        observer(2).toString());
    }
}
