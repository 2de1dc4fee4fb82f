package io.ticketing.app.operations.analysis.incidents;

import static io.ticketing.app.operations.testing.Observed.SECOND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.ticketing.app.operations.analysis.Analysis;
import io.ticketing.app.operations.analysis.AnalysisRequest;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.Measure;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.findings.Variant;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.ClusterObservations;
import io.ticketing.app.operations.state.Store;
import io.ticketing.app.operations.testing.EventScript;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.ConnectionRefusal;
import io.ticketing.observer.proto.Mode;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.RefusedConnections;
import io.ticketing.observer.proto.Role;
import io.ticketing.observer.proto.Row;
import io.ticketing.observer.proto.RowCount;
import io.ticketing.protocol.MatrixRow;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The simulated service refuses no connection of a known host, so this test scripts the server's statistics itself. */
class RefusedHostTest {
    private final Target target = Target.at(ClusterObservations.client(0));
    private final EventScript script = new EventScript(1_000 * SECOND);
    private final Store store = Store.onCallingThread(() -> script.now);
    private final Analysis analysis = new Analysis(new AnalysisRequest(), _ -> 0);
    private final NodeFigures.Builder figures = NodeFigures.newBuilder().setRole(Role.ROLE_SINGLE);
    private final RowCount.Builder grants = figures.addRowCountsBuilder().setRow(Row.ROW_A1);
    private final List<Finding> everStalled = new ArrayList<>();

    @BeforeEach
    void grantALockToOneHost() {
        var _ = store.listen((state, changes) -> analysis.accept(state, changes, script.now));
        store.dispatch(new Action.TargetChosen(target, false));
        send(new Signal.Connected(
                ClusterObservations.observer(0),
                ClusterObservations.welcome(0).toBuilder()
                        .setMode(Mode.MODE_SINGLE)
                        .clearNodes()
                        .build()));
        send(new Signal.Snapshot(List.of(), 0, script.now));
        script.granted(1, 1, "order:1").released(MatrixRow.R2, 1, 1, 0, "order:1");
        send(new Signal.Events(script.take(), 0));
    }

    private void send(Signal signal) {
        store.dispatch(new Action.Observed(target, ClusterObservations.observer(0), signal));
    }

    private void refuseEachSecond(String host, int seconds) {
        pass(seconds, 0, host, 1);
    }

    /** Lets the server count this many requests, and this many refused connections of a host, in each second. */
    private void pass(int seconds, int requests, String host, int refusals) {
        for (int second = 0; second < seconds; second++) {
            long millis = TimeUnit.NANOSECONDS.toMillis(script.after(SECOND).now);
            grants.setCount(grants.getCount() + requests);
            figures.setUptimeMillis(millis).setConnectionsRefused(figures.getConnectionsRefused() + refusals);
            if (refusals > 0) {
                RefusedConnections.Builder series = figures.getRecentRefusalsBuilderList().stream()
                        .filter(known -> known.getHost().equals(host) && millis - known.getLastUptimeMillis() <= 15_000)
                        .findFirst()
                        .orElseGet(() -> figures.addRecentRefusalsBuilder()
                                .setHost(host)
                                .setReason(ConnectionRefusal.CONNECTION_REFUSAL_TOKEN)
                                .setFirstUptimeMillis(millis));
                series.setCount(series.getCount() + refusals).setLastUptimeMillis(millis);
            }
            figures.getClockBuilder()
                    .setMonotonicNanos(script.now)
                    .setWallMillis(ClusterObservations.NOON_MILLIS + millis);
            send(ClusterObservations.statisticsSignal(figures, script.now));
            send(new Signal.Delta(List.of(), List.of(), 0, 0, script.now));
            analysis.diagnosisWithAlarms(script.now).active().stream()
                    .filter(finding -> finding.kind() == FindingKind.STALLED)
                    .forEach(everStalled::add);
        }
    }

    @Test
    void aHostThatUsedToGetLocksPages() {
        refuseEachSecond("10.0.3.1", 70);

        assertThat(analysis.incidents()).singleElement().satisfies(incident -> {
            assertThat(IncidentScene.measureOf(incident)).isInstanceOf(Measure.RefusedConnections.class);
            assertThat(incident.hosts()).containsExactly("10.0.3.1");
        });
    }

    private void serveEachSecond(int seconds) {
        pass(seconds, 1, "", 0);
    }

    private List<Finding> stalls() {
        return analysis.diagnosisWithAlarms(script.now).active().stream()
                .filter(finding -> finding.kind() == FindingKind.STALLED)
                .toList();
    }

    @Test
    void aServerWhoseSteadyClientsAreAllRefusedIsOneIncidentOfTheService() {
        serveEachSecond(30);
        refuseEachSecond("10.0.3.1", 100);

        assertThat(analysis.incidents()).singleElement().satisfies(incident -> {
            assertThat(incident.subject()).isEmpty();
            assertThat(incident.alarms()).extracting(Finding::kind).containsExactly(FindingKind.STALLED);
        });
    }

    @Test
    void aLockOutOutlastsAStrayRequestAndEndsWithSteadyOnes() {
        serveEachSecond(30);
        refuseEachSecond("10.0.3.1", 100);
        long number = stalls().getFirst().number();

        serveEachSecond(2);
        refuseEachSecond("10.0.3.1", 5);
        assertThat(stalls()).extracting(Finding::number).containsExactly(number);
        refuseEachSecond("10.0.3.1", 200);
        assertThat(stalls()).extracting(Finding::number).containsExactly(number);

        serveEachSecond(12);
        assertThat(stalls()).isEmpty();
    }

    @Test
    void aClientThatIsServedAgainAndAgainEndsALockOutForGood() {
        serveEachSecond(30);
        for (int burst = 0; burst < 3; burst++) {
            refuseEachSecond("10.0.3.1", 40);
            assertThat(stalls()).hasSize(1);
            serveEachSecond(2);
        }
        refuseEachSecond("10.0.3.1", 100);

        assertThat(stalls()).isEmpty();
    }

    @Test
    void aStrayRequestAtItsBeginningDoesNotHideALockOut() {
        serveEachSecond(30);
        refuseEachSecond("10.0.3.1", 15);
        serveEachSecond(1);
        assertThat(stalls()).isEmpty();

        refuseEachSecond("10.0.3.1", 40);

        assertThat(stalls()).hasSize(1);
    }

    @Test
    void aLockOutEndsWhenItsClientsGiveUp() {
        serveEachSecond(30);
        refuseEachSecond("10.0.3.1", 100);

        send(ClusterObservations.statisticsSignal(figures, script.after(100 * SECOND).now));
        send(new Signal.Delta(List.of(), List.of(), 0, 0, script.now));

        assertThat(stalls()).isEmpty();
    }

    private void assertLockedOut() {
        assertThat(stalls())
                .singleElement()
                .matches(finding -> finding.is(Variant.LOCK_OUT))
                .returns(Severity.CRITICAL, Finding::severity);
    }

    private void assertNobodyIsPaged() {
        assertThat(everStalled).isEmpty();
        assertThat(analysis.incidents()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"0, true", "80, true", "100, false", "3600, false"})
    void refusalsFromNewAddressesPageIfTheyBeginWhenTheRequestsStop(int idleSeconds, boolean pages) {
        serveEachSecond(30);
        pass(idleSeconds, 0, "", 0);
        refuseEachSecond("10.0.9.1", 40);

        assertThat(analysis.incidents()).hasSize(pages ? 1 : 0);
    }

    @ParameterizedTest
    @CsvSource({"2, 30", "3, 120", "20, 25"})
    void aRollingDeploymentWithAWrongTokenPagesWhenItsLastClientIsGone(int clients, int secondsEach) {
        serveEachSecond(600);
        for (int replaced = 1; replaced < clients; replaced++) {
            pass(secondsEach, clients - replaced, "10.0.9.1", replaced);
        }
        assertNobodyIsPaged();

        pass(40, 0, "10.0.9.1", clients);

        assertLockedOut();
    }

    /** The process tries in bursts, from the host that also has the requests. */
    @ParameterizedTest
    @CsvSource({"1, 1, 900", "1, 1, 25", "7, 1, 900", "61, 10, 900", "61, 10, 25", "85, 3, 25"})
    void aForgottenProcessDoesNotPageWhenTheTrafficEnds(int everySeconds, int burst, int busySeconds) {
        int end = 1_000;
        for (int second = 0; second < end + 300; second++) {
            boolean isBusy = second < end && second >= end - busySeconds;
            if (isBusy) {
                script.granted(1, second + 2, "order:1").released(MatrixRow.R2, 1, second + 2, 0, "order:1");
                send(new Signal.Events(script.take(), 0));
            }
            pass(1, isBusy ? 1 : 0, "10.0.3.1", second > 100 && (second - end) % everySeconds == 0 ? burst : 0);
            assertNobodyIsPaged();
        }
    }

    @ParameterizedTest
    @CsvSource({"35, 55, 5", "240, 360, 2"})
    void aForgottenProcessWithLongBurstsDoesNotPageWhenTheTrafficEnds(
            int burstSeconds, int pauseSeconds, int busyBursts) {
        for (int burst = 0; burst < busyBursts + 3; burst++) {
            int requests = burst < busyBursts ? 1 : 0;
            pass(burstSeconds, requests, "10.0.9.1", 1);
            pass(pauseSeconds, requests, "", 0);
        }

        assertNobodyIsPaged();
    }

    @Test
    void aFailedRolloutSomeMinutesBeforeDoesNotHideALockOut() {
        serveEachSecond(200);
        pass(55, 1, "10.0.9.1", 2);
        serveEachSecond(330);
        assertNobodyIsPaged();

        pass(125, 0, "10.0.9.1", 2);

        assertLockedOut();
    }

    @Test
    void aForgottenProcessThatStartsOnAnIdleServerDoesNotPageThenOrAfterTheNextJob() {
        serveEachSecond(30);
        pass(900, 0, "", 0);
        refuseEachSecond("10.0.3.1", 100);
        assertNobodyIsPaged();

        pass(30, 1, "10.0.3.1", 1);
        refuseEachSecond("10.0.3.1", 200);
        assertNobodyIsPaged();
    }

    @Test
    void aSecondForgottenProcessLaterInTheNightDoesNotPage() {
        pass(300, 1, "10.0.9.1", 1);
        refuseEachSecond("10.0.9.1", 120);
        pass(300, 0, "10.0.9.2", 20);

        assertNobodyIsPaged();
    }

    @Test
    void aForgottenProcessDoesNotHideALockOutEvenIfItsEarlierRefusalsArriveAtOnce() {
        figures.setConnectionsRefused(900)
                .addRecentRefusalsBuilder()
                .setHost("10.0.9.1")
                .setReason(ConnectionRefusal.CONNECTION_REFUSAL_TOKEN)
                .setCount(900)
                .setFirstUptimeMillis(100_000)
                .setLastUptimeMillis(1_000_000);
        pass(60, 1, "10.0.9.1", 1);
        pass(40, 0, "10.0.9.1", 3);

        assertLockedOut();
    }

    @Test
    void aLockOutThatReturnsSoonPagesAgain() {
        serveEachSecond(30);
        refuseEachSecond("10.0.9.1", 300);
        serveEachSecond(30);
        assertThat(stalls()).isEmpty();

        refuseEachSecond("10.0.9.1", 40);

        assertLockedOut();
    }

    private void hangTheDisk(int seconds) {
        for (int second = 1; second <= seconds; second++) {
            figures.setUncommittedMillis(second * 1_000L)
                    .getDiskBuilder()
                    .setFlushMillis(second * 1_000L)
                    .setSlow(true);
            refuseEachSecond("10.0.9.1", 1);
        }
    }

    @Test
    void aDiskThatHangsDuringALockOutIsAFindingBesideIt() {
        serveEachSecond(30);
        refuseEachSecond("10.0.9.1", 60);
        long number = stalls().getFirst().number();

        hangTheDisk(40);
        assertThat(stalls())
                .extracting(finding -> finding.is(Variant.LOCK_OUT), Finding::severity)
                .containsExactlyInAnyOrder(tuple(true, Severity.CRITICAL), tuple(false, Severity.CRITICAL));
        assertThat(new IncidentFormatter(NameTable.EMPTY, new ClockMapping(script.now, 0))
                        .advice(analysis.incidents().getFirst()))
                .startsWith("Repair the storage");

        figures.clearDisk().clearUncommittedMillis();
        refuseEachSecond("10.0.9.1", 5);
        assertThat(stalls()).extracting(Finding::number).containsExactly(number);
    }

    @Test
    void requestsThatAHungDiskHasStoppedAreNoLockOut() {
        serveEachSecond(30);
        hangTheDisk(60);

        assertThat(stalls()).singleElement().matches(finding -> !finding.is(Variant.LOCK_OUT));
    }
}
