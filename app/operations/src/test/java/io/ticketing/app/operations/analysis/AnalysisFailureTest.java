package io.ticketing.app.operations.analysis;

import static io.ticketing.app.operations.testing.Observed.SECOND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.findings.DiagnosisScope;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingFormatter;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.BrokenState;
import io.ticketing.app.operations.state.Changes;
import io.ticketing.app.operations.state.Store;
import io.ticketing.app.operations.testing.ScriptedLocks;
import io.ticketing.observer.Signal;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What an internal error costs. Each test begins with a holder that hangs. */
class AnalysisFailureTest {
    private static final Target SERVER = Target.at(HostPort.DEFAULT);

    private final ScriptedLocks locks = new ScriptedLocks(1_000 * SECOND);
    private final AnalysisRequest request = new AnalysisRequest();
    private final Analysis analysis = new Analysis(request, this::wallMillis);
    private final Store store = Store.onCallingThread(() -> locks.script.now);
    private final List<String> failed = new ArrayList<>();
    private boolean isClockBroken;
    private boolean isCheckBroken;

    private long wallMillis(long nanos) {
        if (isClockBroken) {
            throw new StackOverflowError();
        }
        return nanos / 1_000_000;
    }

    @BeforeEach
    void hang() {
        analysis.onFailure((part, _) -> failed.add(part));
        var _ = store.listen((state, changes) -> analysis.accept(
                isCheckBroken ? BrokenState.forTheCheckOfReplicas(state) : state, changes, locks.script.now));
        store.dispatch(new Action.TargetChosen(SERVER, false));
        receive(new Signal.Snapshot(List.of(), 0, locks.script.now));
        locks.hold(1, "k").queue(2, "k").queue(3, "k");
        pass(90);
        assertThat(kinds()).containsExactly(FindingKind.HANGING_HOLDER);
    }

    @Test
    @SuppressWarnings("NullAway")
    void aStatisticThatFailsCostsOnlyItselfAndReturns() {
        request.query(query -> query.withWindow(null));
        pass(2);

        assertThat(analysis.insight().missing()).contains(Statistic.BLOCKERS).doesNotContain(Statistic.ACTIVITY);
        assertThat(analysis.insight().blockers().worst()).isEmpty();
        assertThat(kinds()).containsExactly(FindingKind.HANGING_HOLDER);
        assertThat(scope().isImpaired()).isFalse();

        request.query(query -> query.withWindow(TimeWindow.MINUTE));
        pass(5);
        assertThat(analysis.insight().missing()).isEmpty();
        assertThat(analysis.insight().blockers().worst()).hasSize(1);
    }

    @Test
    void aGapThatEndsLongAfterTheKeysWereLastSeenIsNoError() {
        receive(new Signal.Lost(SERVER.observer(), Problem.verbatim("gone"), locks.script.now));
        locks.after(60);
        receive(new Signal.Events(List.of(), 5));
        analysis.refresh(locks.script.now);

        assertThat(failed).isEmpty();
        assertThat(analysis.insight().blockers().worst()).hasSize(1);
    }

    @Test
    void aCheckThatFailsCostsOnlyItselfAndIsNamedUntilItReturns() {
        isCheckBroken = true;
        pass(12);

        assertThat(kinds()).containsExactly(FindingKind.HANGING_HOLDER);
        assertThat(scope().isImpaired()).isTrue();
        assertThat(words()).contains("these problems are not checked: Replicas differ.");
        assertThat(failed).hasSize(3).containsOnly("the check replicas-differ");

        isCheckBroken = false;
        pass(5);
        assertThat(scope().isImpaired()).isFalse();
    }

    @Test
    void anAnalysisThatHasStoppedHasNoResults() {
        isClockBroken = true;
        pass(30);

        assertThat(analysis.insight()).isSameAs(InsightSnapshot.STOPPED);
        assertThat(analysis.diagnosisWithAlarms(locks.script.now)).isSameAs(Diagnosis.STOPPED);
        assertThat(analysis.incidents()).isEmpty();
        assertThat(words()).startsWith("The diagnosis has stopped");
    }

    @Test
    void itBeginsAfreshWithTheKeysThatChangedMeanwhileAndSaysSo() {
        long number = analysis.insight().diagnosis().active().getFirst().number();
        isClockBroken = true;
        pass(1);
        isClockBroken = false;
        locks.hold(4, "other").queue(5, "other");
        pass(1);
        passQuietly(60);

        assertThat(blockedKeys()).containsExactlyInAnyOrder("k", "other");
        assertThat(analysis.insight().diagnosis().active()).isNotEmpty().allMatch(finding -> finding.number() > number);
        assertThat(words()).contains("began afresh");
    }

    @Test
    void anErrorBeforeAnUpdateIsDatedLosesNoneOfItsKeys() {
        locks.hold(4, "other").queue(5, "other");
        Changes keys = Changes.of(new Signal.Delta(List.of(locks.keys()), List.of(), 2, 0, locks.script.now));

        analysis.accept(BrokenState.fromTheStart(store.state()), keys, locks.script.now);
        assertThat(analysis.insight()).isSameAs(InsightSnapshot.STOPPED);
        passQuietly(60);

        assertThat(failed).containsExactly("the diagnosis");
        assertThat(blockedKeys()).containsExactlyInAnyOrder("k", "other");
    }

    @Test
    void anotherServerInheritsNeitherTheStopNorTheFindings() {
        isClockBroken = true;
        pass(1);
        isClockBroken = false;

        store.dispatch(new Action.TargetChosen(Target.at(new HostPort("other", 1)), false));
        analysis.refresh(locks.script.now);

        assertThat(scope().observationState()).isEqualTo(DiagnosisScope.ObservationState.NOT_YET);
        assertThat(scope().failures()).isEqualTo(DiagnosisScope.Failures.NONE);
        assertThat(kinds()).isEmpty();
    }

    @Test
    void aThreadThatHasEndedLeavesNoResults() {
        LiveAnalysis live = new LiveAnalysis(store, System::nanoTime, InstantSource.system());

        live.close();

        await().until(() -> live.insights().newest().equals(InsightSnapshot.STOPPED));
    }

    private void pass(int seconds) {
        for (int second = 0; second < seconds; second++) {
            locks.after(1);
            receive(new Signal.Events(locks.script.take(), 0));
            receive(new Signal.Delta(List.of(locks.keys()), List.of(), locks.keys().length, 0, locks.script.now));
            analysis.refresh(locks.script.now);
        }
    }

    private void passQuietly(int seconds) {
        for (int second = 0; second < seconds; second++) {
            locks.after(1);
            receive(new Signal.Delta(List.of(), List.of(), 2, 0, locks.script.now));
            analysis.refresh(locks.script.now);
        }
    }

    private List<String> blockedKeys() {
        return analysis.insight().blockers().worst().stream()
                .flatMap(blocker -> blocker.keys().stream())
                .map(blocked -> blocked.key().text())
                .toList();
    }

    private void receive(Signal signal) {
        store.dispatch(new Action.Observed(SERVER, signal));
    }

    private List<FindingKind> kinds() {
        return analysis.insight().diagnosis().active().stream()
                .map(Finding::kind)
                .toList();
    }

    private DiagnosisScope scope() {
        return analysis.insight().diagnosis().scope();
    }

    private String words() {
        return new FindingFormatter(NameTable.EMPTY, new ClockMapping(locks.script.now, 0)).blindSpots(scope());
    }
}
