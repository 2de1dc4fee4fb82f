package io.ticketing.app.operations.analysis.incidents;

import static io.ticketing.app.operations.testing.Observed.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.Analysis;
import io.ticketing.app.operations.analysis.AnalysisRequest;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.Measure;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.ClusterObservations;
import io.ticketing.app.operations.state.Store;
import io.ticketing.app.operations.testing.EventScript;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.ConnectionRefusal;
import io.ticketing.observer.proto.Mode;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Role;
import io.ticketing.observer.proto.Row;
import io.ticketing.observer.proto.RowCount;
import io.ticketing.protocol.MatrixRow;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The simulated service refuses no connection of a known host, so this test scripts the server's statistics itself. */
class RefusedHostTest {
    private final Target target = Target.at(ClusterObservations.client(0));
    private final EventScript script = new EventScript(1_000 * SECOND);
    private final Store store = Store.onCallingThread(() -> script.now);
    private final Analysis analysis = new Analysis(new AnalysisRequest(), _ -> 0);
    private final NodeFigures.Builder figures = NodeFigures.newBuilder().setRole(Role.ROLE_SINGLE);
    private final RowCount.Builder grants = figures.addRowCountsBuilder().setRow(Row.ROW_A1);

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
        for (int second = 0; second < seconds; second++) {
            long count = figures.getConnectionsRefused() + 1;
            long millis = TimeUnit.NANOSECONDS.toMillis(script.after(SECOND).now);
            figures.setUptimeMillis(millis).setConnectionsRefused(count).clearRecentRefusals();
            figures.addRecentRefusalsBuilder()
                    .setHost(host)
                    .setReason(ConnectionRefusal.CONNECTION_REFUSAL_TOKEN)
                    .setCount(count)
                    .setFirstUptimeMillis(1_001_000)
                    .setLastUptimeMillis(millis);
            figures.getClockBuilder()
                    .setMonotonicNanos(script.now)
                    .setWallMillis(ClusterObservations.NOON_MILLIS + millis);
            send(ClusterObservations.statisticsSignal(figures, script.now));
            send(new Signal.Delta(List.of(), List.of(), 0, 0, script.now));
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
        for (int second = 0; second < seconds; second++) {
            grants.setCount(grants.getCount() + 1);
            send(ClusterObservations.statisticsSignal(figures, script.after(SECOND).now));
            send(new Signal.Delta(List.of(), List.of(), 0, 0, script.now));
        }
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

    @Test
    void aStrangerDoesNotPage() {
        serveEachSecond(30);
        refuseEachSecond("10.0.9.1", 200);

        assertThat(analysis.incidents()).isEmpty();
    }
}
