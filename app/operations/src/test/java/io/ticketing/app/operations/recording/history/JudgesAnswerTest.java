package io.ticketing.app.operations.recording.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.AnalysisRequest;
import io.ticketing.app.operations.analysis.InsightQuery;
import io.ticketing.app.operations.analysis.alarms.Threshold;
import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.NextStep;
import io.ticketing.app.operations.settings.names.DeclaredKeys;
import io.ticketing.app.operations.settings.names.Expectation;
import io.ticketing.app.operations.state.session.ObserveOnlyConnections;
import io.ticketing.observer.JournalSession;
import io.ticketing.observer.ObserverSession;
import io.ticketing.observer.ObserverSubscription;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.Clock;
import io.ticketing.observer.proto.JournalDepth;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.JournalInfo;
import io.ticketing.observer.proto.JournalPart;
import io.ticketing.observer.proto.Judge;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.observer.proto.WriteJournal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The server sends its journal and its keys, and never an event. */
@Timeout(30)
class JudgesAnswerTest {
    private static final DeclaredKeys DECLARED =
            new DeclaredKeys(List.of(), Map.of("stock", Expectation.ofHold(Duration.ofHours(1))));

    private final StoredHang hang = new StoredHang(System.nanoTime());
    private AnalysisRequest request = new AnalysisRequest();
    private List<ReportedKey> keys = List.of(hang.key());
    private Judge judge = StoredHang.JUDGE;
    private long upMillis = TimeUnit.DAYS.toMillis(1);

    @Test
    void aMonitorThatWatchesGivesTheAnswerWithItsRelease() throws InterruptedException {
        ServerAssessor.Answer answer = diagnose(hang.diagnosis(ago(2), hang.finding()));

        assertThat(answer.assessment().diagnosis().judged())
                .map(Diagnosis.Judged::atNanos)
                .contains(ago(2));
        assertThat(answer.assessment().diagnosis().scope().isComplete()).isTrue();
        assertThat(answer.assessment().diagnosis().active())
                .extracting(Finding::nextStep)
                .containsExactly(new NextStep.Release(keys));
    }

    @Test
    void noAllClearRestsOnAMonitorThatHasFallenSilent() throws InterruptedException {
        judge = judge.toBuilder().setDiagnosing(false).build();

        assertThat(isJudges(diagnose(hang.diagnosis(ago(20))))).isFalse();
    }

    @Test
    void noAllClearRestsOnADiagnosisFromBeforeTheServersStart() throws InterruptedException {
        upMillis = 1_000;

        assertThat(isJudges(diagnose(hang.diagnosis(ago(5))))).isFalse();
    }

    @Test
    void noAllClearRestsOnADiagnosisThatTheKeysContradict() throws InterruptedException {
        keys = List.of();

        assertThat(isJudges(diagnose(hang.diagnosis(ago(2), hang.finding())))).isFalse();
    }

    @Test
    void aReaderWithOtherDeclarationsOrThresholdsAnalysesForItself() throws InterruptedException {
        JournalEntry.Builder calm = hang.diagnosis(ago(0)).toBuilder();
        request = new AnalysisRequest(InsightQuery.DEFAULT, List.of(new Threshold.Waiters(3)));
        assertThat(isJudges(diagnose(calm.build()))).isFalse();

        request = new AnalysisRequest(InsightQuery.DEFAULT.withDeclared(DECLARED), List.of());
        assertThat(isJudges(diagnose(calm.build()))).isFalse();

        calm.getDiagnosisBuilder().setDeclarations(DECLARED.digest());
        assertThat(isJudges(diagnose(calm.build()))).isTrue();
    }

    @Test
    void whatEndedInTheLastHourIsListedOnceAlsoAfterTheMonitorHasStopped() throws InterruptedException {
        keys = List.of();
        for (boolean isDiagnosing : List.of(true, false)) {
            judge = judge.toBuilder().setDiagnosing(isDiagnosing).build();
            Diagnosis diagnosis = diagnose(
                            hang.diagnosis(ago(2)),
                            ended("one", FindingKind.HANGING_HOLDER, 2_400),
                            ended("old", FindingKind.LEAK, 4_000),
                            ended("own", FindingKind.UNREACHABLE, 60))
                    .assessment()
                    .diagnosis();

            assertThat(diagnosis.needsAttention()).isFalse();
            assertThat(diagnosis.ended()).extracting(Finding::kind).containsExactly(FindingKind.HANGING_HOLDER);
        }
    }

    @Test
    void aFindingWhosePageIsStillOpenIsNotSaidToNeedNoAction() throws InterruptedException {
        JournalEntry.Builder warning = ended("one", FindingKind.HANGING_HOLDER, 30).toBuilder();
        warning.getWarningBuilder().getAdviceBuilder().setCode("ended.advice");
        warning.getWarningBuilder().getStepBuilder().setKind("keys");
        JournalEntry.Builder page = JournalEntry.newBuilder()
                .setId("page")
                .setWrittenMillis(hang.clock().wallMillisAt(ago(2)));
        page.getIncidentBuilder()
                .setSubject("payment")
                .setQuiet(true)
                .setSinceMillis(hang.clock().wallMillisAt(ago(600)))
                .setLastMillis(hang.clock().wallMillisAt(ago(30)));

        ServerAssessor.Answer answer = diagnose(hang.diagnosis(ago(2)), warning.build(), page.build());

        assertThat(answer.incidents().open()).hasSize(1);
        assertThat(answer.assessment().diagnosis().ended())
                .extracting(finding -> finding.advice().name())
                .containsExactly("ended.advice.open");
    }

    private static boolean isJudges(ServerAssessor.Answer answer) {
        return answer.assessment().diagnosis().judged().isPresent();
    }

    private long ago(long seconds) {
        return hang.nowNanos() - TimeUnit.SECONDS.toNanos(seconds);
    }

    private JournalEntry ended(String id, FindingKind kind, long agoSeconds) {
        long untilMillis = hang.clock().wallMillisAt(ago(agoSeconds));
        return JournalEntry.newBuilder()
                .setId(id)
                .setWrittenMillis(untilMillis)
                .setWarning(hang.ofKind(kind).toBuilder()
                        .setSinceMillis(untilMillis - 900_000)
                        .setUntilMillis(untilMillis))
                .build();
    }

    /** Once everything has arrived, a second passes at each look at the time. */
    private ServerAssessor.Answer diagnose(JournalEntry... entries) throws InterruptedException {
        Clock clock =
                Clock.newBuilder().setWallMillis(hang.clock().nowWallMillis()).build();
        JournalPart part = JournalPart.newBuilder()
                .setClock(clock)
                .setJudge(judge)
                .addAllEntries(List.of(entries))
                .setCompletes(JournalDepth.JOURNAL_DEPTH_RECENT)
                .build();
        Welcome welcome = Welcome.newBuilder()
                .setServerId("s")
                .setJournal(JournalInfo.getDefaultInstance())
                .build();
        NodeFigures figures = NodeFigures.newBuilder()
                .setClock(clock)
                .setUptimeMillis(upMillis)
                .build();
        ObserveOnlyConnections.SessionOpener network = (node, _, signals) -> new Session(listener -> {
            signals.accept(new Signal.Connected(node, welcome));
            listener.connected(welcome);
            listener.read(part, hang.nowNanos());
            signals.accept(new Signal.Figures(figures, hang.nowNanos()));
            signals.accept(new Signal.Snapshot(keys, keys.size(), hang.nowNanos()));
        });
        AtomicLong elapsedNanos = new AtomicLong();
        try (ServerAssessor assessor = new ServerAssessor(
                new ServerAnalysis(StoredHang.TARGET, network, request),
                server -> elapsedNanos.addAndGet(
                        server.state().link().isLive()
                                        && server.state().journal().hasClock()
                                ? TimeUnit.SECONDS.toNanos(1)
                                : 0))) {
            return assessor.diagnose();
        }
    }

    private record Session(Consumer<JournalSession.Listener> script) implements ObserverSession, JournalSession {
        @Override
        public void readJournal(JournalDepth depth, Listener listener) {
            script.accept(listener);
        }

        @Override
        public void writeJournal(WriteJournal write, byte[] token) {}

        @Override
        public void subscribe(ObserverSubscription subscription) {}

        @Override
        public void close() {}
    }
}
