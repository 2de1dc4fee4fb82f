package io.ticketing.app.operations.analysis.free;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.free.Availability.Kind;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.settings.names.Expectation;
import io.ticketing.app.operations.settings.names.KeyUse;
import io.ticketing.app.operations.settings.names.NameRow;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.settings.names.Service;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.ClusterObservations;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.app.operations.state.Observations;
import io.ticketing.app.operations.state.Store;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.app.operations.testing.EventScript;
import io.ticketing.app.operations.testing.Observed;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.Clock;
import io.ticketing.observer.proto.JournalDepth;
import io.ticketing.observer.proto.JournalInfo;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Plays a scripted server into a store, in virtual time. */
class FreeWatchesTest {
    private static final long SECOND = Observed.SECOND;
    private static final Key KEY = Key.of("manifest:1");
    private static final Subject THE_KEY = new Subject.OfKey(KEY);
    private static final Subject CUSTOMS = new Subject.OfName("Customs");
    private static final HostPort NODE = ClusterObservations.observer(0);
    private static final ReportedKey HELD = Observations.held(KEY, 7, 1, "10.0.3.1:4000");

    private final EventScript script = new EventScript(1_000 * SECOND);
    private final Store store = Store.onCallingThread(() -> script.now);
    private NameTable names = new NameTable(List.of(
            new NameRow("", "10.0.3.0/30", new Service("customs", "", "", "")),
            new NameRow("seen:", "", Service.NONE, "", Expectation.of(KeyUse.MARKER))));
    private final FreeWatches watches = new FreeWatches(store, () -> names, () -> script.now);
    private Target target = new Target("prod", ClusterObservations.client(0), NODE);
    private Welcome.Builder welcome = Welcome.newBuilder().setServerId("first");
    private NodeFigures.Builder figures = NodeFigures.newBuilder().setUptimeMillis(900_000);

    private void send(HostPort node, Signal signal) {
        store.dispatch(new Action.Observed(target, node, signal));
    }

    private void connect(ReportedKey... keys) {
        send(NODE, new Signal.Connected(NODE, welcome.build()));
        send(NODE, new Signal.Snapshot(List.of(keys), keys.length, script.now));
    }

    private void await(Subject subject, ReportedKey... keys) {
        store.dispatch(new Action.TargetChosen(target, false));
        connect(keys);
        watches.start(subject, store.state());
        pass(1);
    }

    /** Lets seconds pass in which the server sends its events and statistics. */
    private Kind pass(int seconds) {
        for (int second = 0; second < seconds; second++) {
            script.after(SECOND);
            send(NODE, new Signal.Events(script.take(), 0));
            send(
                    NODE,
                    new Signal.Figures(
                            figures.setUptimeMillis(figures.getUptimeMillis() + 1_000)
                                    .build(),
                            script.now));
        }
        return kind();
    }

    private Kind kind() {
        return watches.all().isEmpty()
                ? null
                : watches.all().getFirst().availability().kind();
    }

    private void release() {
        send(NODE, Observations.gone(KEY));
    }

    static Stream<Subject> subjects() {
        return Stream.of(
                THE_KEY,
                new Subject.OfPattern(new KeyPattern("manifest:*")),
                new Subject.OfAddress("10.0.3.1"),
                CUSTOMS);
    }

    @ParameterizedTest
    @MethodSource("subjects")
    void aSubjectIsFreeASecondAfterItsLastReleaseAndEndsOnce(Subject subject) {
        await(subject, HELD, Observations.held(Key.of("other"), 8, 2, "10.0.3.10:4000"));
        assertThat(pass(5)).isEqualTo(Kind.TAKEN);
        release();
        assertThat(pass(1)).isEqualTo(Kind.SETTLING);
        assertThat(watches.takeEnded()).isEmpty();
        assertThat(pass(1)).isEqualTo(Kind.FREE);
        send(NODE, Observations.shows(HELD));
        assertThat(watches.takeEnded()).hasSize(1);
        assertThat(watches.takeEnded()).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("subjects")
    void holdsThatOnlyTheEventsShowKeepASubjectBusy(Subject subject) {
        await(subject);
        for (int token = 1; token < 6; token++) {
            script.after(1).granted(1, token, KEY.text()).released(MatrixRow.R2, 1, token, 1, KEY.text());
            assertThat(pass(1)).isEqualTo(Kind.SETTLING);
        }
        assertThat(pass(2)).isEqualTo(Kind.FREE);
    }

    @Test
    void theNameOfATokenIsAClientOnAllItsHostsWithoutATable() {
        names = NameTable.EMPTY;
        await(CUSTOMS, Observations.inherited(KEY, 7, 1, "customs@10.9.9.9:4000"));
        assertThat(pass(5)).isEqualTo(Kind.TAKEN);
    }

    @Test
    void aClientIsNotFreeWhileItIsQueued() {
        await(CUSTOMS, Observations.held(KEY, 7, 9, "10.0.3.9:4000", Observations.waiter(1, "10.0.3.1:4000")));
        script.queued(1, KEY.text());
        assertThat(pass(8)).isEqualTo(Kind.QUEUED);
        script.timedOut(1, 8_000, KEY.text());
        send(NODE, Observations.shows(Observations.held(KEY, 7, 9, "10.0.3.9:4000")));
        assertThat(pass(4)).isEqualTo(Kind.FREE);
    }

    @Test
    void aWaiterWhoseRequestWasNotObservedMayBeTheClient() {
        await(CUSTOMS, Observations.held(KEY, 7, 9, "10.0.3.9:4000").withWaiters(1, script.now, List.of()));
        assertThat(pass(5)).isEqualTo(Kind.UNKNOWN_WAITER);
    }

    @Test
    void aGrantCanHideBehindACommitThatStalls() {
        await(CUSTOMS);
        for (int second = 1; second < 5; second++) {
            figures.setUncommittedMillis(second * 1_000L);
            assertThat(pass(1)).isEqualTo(Kind.SETTLING);
        }
        figures.setUncommittedMillis(0);
        assertThat(pass(1)).isEqualTo(Kind.FREE);
    }

    @Test
    void aLockWithoutAnAddressMayBeTheClients() {
        await(CUSTOMS, Observations.held(KEY, 7, 1, ""));
        assertThat(pass(5)).isEqualTo(Kind.UNATTRIBUTED);
    }

    @Test
    void aDeclaredMarkerDoesNotKeepItsClientBusy() {
        await(CUSTOMS, Observations.held(Key.of("seen:1"), 7, 1, "10.0.3.1:4000"));
        assertThat(pass(3)).isEqualTo(Kind.FREE);
    }

    @Test
    void aServiceThatLosesItsAddressesIsNotFree() {
        await(CUSTOMS, HELD);
        pass(1);
        names = new NameTable(List.of(new NameRow("manifest:", "", new Service("customs", "", "", ""))));
        assertThat(pass(5)).isEqualTo(Kind.UNNAMED);
        names = NameTable.EMPTY;
        assertThat(pass(5)).isEqualTo(Kind.UNNAMED);
    }

    @Test
    void missedEventsCouldHideAHoldOfTheClient() {
        await(CUSTOMS);
        for (int second = 0; second < 5; second++) {
            send(NODE, new Signal.Events(List.of(), 100));
            assertThat(pass(1)).isEqualTo(Kind.EVENTS_LATE);
        }
    }

    @Test
    void neitherALostConnectionNorTheWaitAfterACrashIsFree() {
        await(THE_KEY, HELD);
        release();
        pass(1);
        send(NODE, ClusterObservations.lost(0, script.now));
        script.after(60 * SECOND);
        welcome.setServerId("restarted");
        connect();
        assertThat(kind()).isEqualTo(Kind.UNOBSERVED);
        figures.setUptimeMillis(0).setGraceMillis(30_000);
        assertThat(pass(30)).isEqualTo(Kind.GRACE);
        figures.setGraceMillis(0);
        assertThat(pass(2)).isEqualTo(Kind.FREE);
    }

    @Test
    void anotherServerIsNeverFreeAndChoosingItEndsTheWatch() {
        await(THE_KEY, HELD);
        send(NODE, ClusterObservations.lost(0, script.now));
        welcome.setServerId("other").setClock(Clock.newBuilder().setMonotonicNanos(5_000 * SECOND));
        connect();
        assertThat(pass(5)).isEqualTo(Kind.OTHER_SERVER);
        store.dispatch(new Action.TargetChosen(target, false));
        connect();
        assertThat(pass(5)).isEqualTo(Kind.LEFT);
    }

    @Test
    void aRelayProvesNothing() {
        welcome.getRelayBuilder().addServers("db7:5225");
        await(THE_KEY);
        assertThat(pass(3)).isEqualTo(Kind.FREE_AT_RELAY);
    }

    @Test
    void aFailoverCountsOnlyFromTheNewLeadersKeys() {
        target = ClusterObservations.cluster();
        store.dispatch(new Action.TargetChosen(target, false));
        IntStream.range(0, 3)
                .forEach(slot -> send(ClusterObservations.observer(slot), ClusterObservations.connected(slot)));
        report(0, ClusterObservations.leads(0, 1, 5), 1);
        send(NODE, Observations.snapshot(HELD));
        watches.start(THE_KEY, store.state());
        report(0, ClusterObservations.leads(0, 1, 5), 1);
        release();
        report(0, ClusterObservations.leads(0, 1, 6), 1);
        send(NODE, ClusterObservations.lost(0, script.now));
        assertThat(report(1, ClusterObservations.follows(-1, 1, 6), 5)).isEqualTo(Kind.UNOBSERVED);
        assertThat(report(1, ClusterObservations.leads(1, 2, 7), 5)).isEqualTo(Kind.UNOBSERVED);
        send(ClusterObservations.observer(1), Observations.snapshot(HELD));
        assertThat(report(1, ClusterObservations.leads(1, 2, 7), 5)).isEqualTo(Kind.TAKEN);
        send(ClusterObservations.observer(1), Observations.gone(KEY));
        assertThat(report(1, ClusterObservations.leads(1, 2, 8), 2)).isEqualTo(Kind.FREE);
    }

    private Kind report(int slot, NodeFigures.Builder said, int seconds) {
        for (int second = 0; second < seconds; second++) {
            send(ClusterObservations.observer(slot), new Signal.Figures(said.build(), script.after(SECOND).now));
        }
        return kind();
    }

    @Test
    void aNameIsNotFreeBeforeTheJournalThatMayGiveItsHosts() {
        NameTable shared = names;
        names = NameTable.EMPTY;
        welcome.setJournal(JournalInfo.getDefaultInstance());
        await(CUSTOMS, HELD);
        store.dispatch(new Action.JournalRead(target, Journal.ASKED));
        assertThat(pass(30)).isEqualTo(Kind.UNOBSERVED);

        names = shared;
        store.dispatch(
                new Action.JournalRead(target, Journal.ASKED.withDepth(NODE, JournalDepth.JOURNAL_DEPTH_RECENT)));

        assertThat(pass(3)).isEqualTo(Kind.TAKEN);
    }
}
