package io.ticketing.app.operations.recording.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.ticketing.app.operations.analysis.Analysis;
import io.ticketing.app.operations.analysis.AnalysisRequest;
import io.ticketing.app.operations.analysis.InsightQuery;
import io.ticketing.app.operations.analysis.InsightSnapshot;
import io.ticketing.app.operations.analysis.LiveAnalysis;
import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.NextStep;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.findings.stored.DiagnosisCodec;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.settings.names.DeclaredKeys;
import io.ticketing.app.operations.settings.names.Expectation;
import io.ticketing.app.operations.settings.names.KeyUse;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.app.operations.state.Store;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.FindingEntry;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.problem.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A reader or another monitor connects ten minutes into a hang that a monitor has found. */
class LateReaderTest {
    private static final long SECOND = 1_000_000_000L;
    private static final long SERIES = 5L << Integer.SIZE;
    private static final Target TARGET = StoredHang.TARGET;

    private boolean isMonitor;
    private long nowNanos = 10_000 * SECOND;
    private final StoredHang hang = new StoredHang(nowNanos);
    private final AnalysisRequest request = new AnalysisRequest(InsightQuery.DEFAULT, List.of());
    private final Analysis analysis = new Analysis(request, _ -> 0);
    private final Store store = Store.onCallingThread(() -> nowNanos);

    private void connect(long ageSeconds, FindingEntry... findings) {
        var _ = store.listen((state, changes) -> analysis.accept(state, changes, nowNanos));
        store.dispatch(new Action.TargetChosen(TARGET, false));
        nowNanos++;
        signal(new Signal.Connected(
                TARGET.observer(),
                Welcome.newBuilder().setServerId("s").setHeartbeatMillis(1_000).build()));
        tell(ageSeconds, findings);
        signal(new Signal.Snapshot(List.of(hang.key()), 1, nowNanos));
    }

    private void signal(Signal signal) {
        store.dispatch(new Action.Observed(TARGET, signal));
    }

    private void tell(long ageSeconds, FindingEntry... findings) {
        Journal journal = hang.journal(nowNanos - ageSeconds * SECOND, findings);
        store.dispatch(new Action.JournalRead(TARGET, isMonitor ? journal.withJudge(Optional.empty()) : journal));
    }

    private void loseJudge() {
        store.dispatch(new Action.JournalRead(TARGET, store.state().journal().withJudge(Optional.empty())));
    }

    /** Lets time pass in which the events are up to date. */
    private void watch(int seconds, Runnable eachSecond) {
        for (int second = 0; second < seconds; second++) {
            nowNanos += SECOND;
            signal(new Signal.Events(List.of(), 0));
            signal(new Signal.Delta(List.of(), List.of(), 1, 0, nowNanos));
            eachSecond.run();
            var _ = diagnosis();
        }
    }

    private Diagnosis diagnosis() {
        if (isMonitor) {
            return analysis.diagnosisWithAlarms(nowNanos);
        }
        analysis.refresh(nowNanos);
        return analysis.insight().diagnosis();
    }

    private void declare(Expectation expected) {
        request.query(query -> query.withDeclared(new DeclaredKeys(List.of("pay"), Map.of("pay", expected))));
    }

    @Test
    void theReleaseIsOfferedWithTheFirstKeysBeforeAnyEvent() {
        connect(4, hang.finding());

        assertThat(diagnosis().scope().isCatchingUp()).isTrue();
        assertThat(diagnosis().usualHoldNanos(hang.key().key())).hasValue(2 * SECOND);
        assertThat(diagnosis().active()).singleElement().satisfies(finding -> {
            assertThat(finding.isFromJournal()).isTrue();
            assertThat(finding.sinceNanos()).isEqualTo(hang.sinceNanos());
            assertThat(finding.nextStep()).isEqualTo(new NextStep.Release(List.of(hang.key())));
        });
    }

    @Test
    void theAgeOfAHoldGoesOnFromTheMonitorsDiagnosis() {
        connect(4, hang.finding());
        Finding finding = diagnosis().active().getFirst();

        assertThat(analysis.insight().nanosSinceFiguresOf(finding, nowNanos + SECOND))
                .isCloseTo(5 * SECOND, within(SECOND / 100));
    }

    @Test
    void aConsolePublishesTheFirstAnswerWithoutWaitingForItsNextTurn() {
        long stillNanos = nowNanos;
        try (LiveAnalysis live = new LiveAnalysis(store, () -> stillNanos, () -> Instant.EPOCH)) {
            await().until(() -> !live.insights().newest().equals(InsightSnapshot.NONE));

            connect(1, hang.finding());

            await().until(() -> live.insights().newest().diagnosis().needsAttention());
        }
    }

    @Test
    void aHoldThatEndsTakesItsFindingAlongWhileTheEventsStillLag() {
        connect(
                4,
                hang.finding(),
                hang.finding().toBuilder().clearStep().setSubject("other").build());
        assertThat(diagnosis().active()).hasSize(2);

        nowNanos += SECOND;
        signal(new Signal.Delta(List.of(), List.of(hang.key().key()), 0, 0, nowNanos));

        assertThat(diagnosis().active()).isEmpty();
    }

    @Test
    void aMonitorDoesNotGoOnFromADiagnosisOfLongAgo() {
        isMonitor = true;
        connect(120, hang.finding());

        assertThat(diagnosis().active()).isEmpty();
    }

    @Test
    void whatIsTrueOnlyForTheMonitorIsNotShown() {
        connect(1, hang.ofKind(FindingKind.UNREACHABLE), hang.ofKind(FindingKind.THRESHOLD));

        assertThat(diagnosis().active()).isEmpty();
    }

    @Test
    void theReadersOwnDeclarationMakesAFindingNormal() {
        connect(1, hang.finding());
        declare(Expectation.ofHold(Duration.ofMinutes(1)));
        assertThat(diagnosis().active()).hasSize(1);

        for (Expectation normal : List.of(Expectation.ofHold(Duration.ofHours(1)), Expectation.of(KeyUse.LEADER))) {
            declare(normal);
            nowNanos += SECOND;
            assertThat(diagnosis().active()).isEmpty();
        }
    }

    @Test
    void aReaderThatLacksTheUsualHoldKeepsOneFindingWithItsReleaseWhileTheMonitorRepeatsIt() {
        connect(1, hang.finding());
        long number = diagnosis().active().getFirst().number();

        watch(120, () -> {
            tell(0, hang.finding());
            assertThat(diagnosis().active()).singleElement().satisfies(finding -> {
                assertThat(finding.number()).isEqualTo(number);
                assertThat(finding.nextStep()).isInstanceOf(NextStep.Release.class);
            });
        });
    }

    @Test
    void aRestartedMonitorsFindingKeepsItsBeginningAndCosts() {
        isMonitor = true;
        declare(Expectation.ofHold(Duration.ofSeconds(1)));
        connect(1, hang.finding());

        watch(
                40,
                () -> assertThat(diagnosis().active()).singleElement().satisfies(finding -> {
                    assertThat(finding.severity()).isEqualTo(Severity.WARNING);
                    assertThat(finding.sinceNanos()).isEqualTo(hang.sinceNanos());
                    assertThat(finding.evidence().get("latestFailures").longValue())
                            .isEqualTo(StoredHang.FAILURES);
                }));

        assertThat(diagnosis().active()).noneMatch(Finding::isFromJournal);
        assertThat(diagnosis().ended()).isEmpty();
    }

    @Test
    void aRestartedMonitorNeverRepeatsWhatItHasOnlyReadAndDropsItInTheEnd() {
        isMonitor = true;
        DiagnosisCodec codec = new DiagnosisCodec(hang.clock());
        connect(20, hang.ofKind(FindingKind.LEAK));

        watch(30, () -> {
            assertThat(diagnosis().active()).anyMatch(Finding::isFromJournal);
            assertThat(codec.encode(diagnosis(), DeclaredKeys.NONE)).isEmpty();
        });
        watch(40, () -> {});

        assertThat(diagnosis().active()).noneMatch(finding -> finding.kind() == FindingKind.LEAK);
        assertThat(codec.encode(diagnosis(), DeclaredKeys.NONE)).isPresent();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theLastDiagnosisOutlastsTheLoadingOfTheHistoryButNotForEver(boolean isForMonitor) {
        isMonitor = isForMonitor;
        analysis.setLoadingHistory(OptionalDouble.of(0));
        connect(10, hang.finding());
        var _ = diagnosis();
        loseJudge();

        watch(120, () -> {});
        assertThat(diagnosis().active()).hasSize(1);
        assertThat(diagnosis().examined().isComplete()).isFalse();
        watch(200, () -> {});
        assertThat(diagnosis().active()).isEmpty();
    }

    @Test
    void aReaderShowsOnlyTheJudgesFindingsUntilNoOtherHasTakenOver() {
        connect(1);
        watch(90, () -> tell(0, hang.ofKind(FindingKind.LEAK)));
        assertThat(diagnosis().active()).extracting(Finding::kind).containsExactly(FindingKind.LEAK);
        assertThat(diagnosis().judged()).map(Diagnosis.Judged::judge).contains(StoredHang.JUDGE);

        loseJudge();
        watch(14, () -> assertThat(diagnosis().judged()).isPresent());
        watch(2, () -> {});

        assertThat(diagnosis().judged()).isEmpty();
        assertThat(diagnosis().active()).extracting(Finding::kind).containsExactly(FindingKind.HANGING_HOLDER);
    }

    @Test
    void aCalmServerIsKnownToBeCalmBeforeTheHistoryHasLoaded() {
        analysis.setLoadingHistory(OptionalDouble.of(0));
        connect(1);

        assertThat(diagnosis().scope().isComplete()).isFalse();
        assertThat(diagnosis().examined().isComplete()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(longs = {-3_600, 3_600})
    void aWrongClockDoesNotHideTheJudgesDiagnosis(long ageSeconds) {
        connect(ageSeconds, hang.finding());

        assertThat(diagnosis().active()).singleElement().matches(Finding::isFromJournal);
    }

    @Test
    void aReaderThatDeclaresALongestHoldJudgesForItself() {
        declare(Expectation.ofHold(Duration.ofSeconds(1)));
        connect(1);
        watch(20, () -> tell(0));

        assertThat(diagnosis().judged()).isEmpty();
        assertThat(diagnosis().needsAttention()).isTrue();
    }

    @Test
    void noReleaseIsOfferedForACycleThatHasBrokenOrAHolderThatIsBack() {
        connect(
                20,
                hang.finding().toBuilder()
                        .setKind(FindingKind.DEADLOCK.id())
                        .addKeys(ByteString.copyFromUtf8("released"))
                        .build(),
                deadHolder().build());

        assertThat(diagnosis().active()).isEmpty();
    }

    @Test
    void aHolderThatIsBackForAKeyThatIsNotOfferedLosesNoOther() {
        long otherSeries = 6L << Integer.SIZE;
        connect(20, deadHolder().addKeys(ByteString.copyFromUtf8("other")).build());
        hold(hang.key(0, SERIES + 1), hang.retaken("other", otherSeries + 2));
        assertThat(diagnosis().active())
                .singleElement()
                .extracting(Finding::nextStep)
                .isInstanceOf(NextStep.Release.class);

        hold(hang.key(0, SERIES + 1), hang.retaken("other", SERIES + 2));

        assertThat(diagnosis().active()).isEmpty();
    }

    @Test
    void aHolderThatWasSeenBackStaysAliveUntilTheMonitorHasLookedAgain() {
        FindingEntry.Builder dead = deadHolder();
        dead.getStepBuilder().addHoldsBuilder().setKey(ByteString.copyFromUtf8("other"));
        connect(20, dead.build());
        hold(hang.key(0, SERIES + 1), hang.retaken("other", SERIES + 2));
        assertThat(diagnosis().active()).isEmpty();

        hold(hang.key(0, SERIES + 1));
        assertThat(diagnosis().active()).isEmpty();
        tell(2, dead.build());
        assertThat(diagnosis().active()).isEmpty();

        nowNanos += 5 * SECOND;
        tell(0, dead.build());
        assertThat(diagnosis().active()).anyMatch(Finding::isFromJournal);
    }

    @Test
    void aHolderWithoutAnAddressIsRecognisedByItsSeries() {
        connect(20, deadHolder().addKeys(ByteString.copyFromUtf8("other")).build());
        hold(hang.inherited(SERIES + 1));
        assertThat(diagnosis().active()).hasSize(1);

        hold(hang.inherited(SERIES + 1), hang.retaken("other", SERIES + 2));

        assertThat(diagnosis().active()).isEmpty();
    }

    @Test
    void aDeadHolderWithOnlyInheritedLocksKeepsItsAdviceUntilTheyEnd() {
        FindingEntry.Builder dead = deadHolder();
        dead.getStepBuilder().addAllProbable(dead.getStep().getHoldsList()).clearHolds();
        connect(20, dead.build());
        ReportedKey inherited = hang.inherited(1);
        hold(inherited);
        assertThat(diagnosis().active())
                .singleElement()
                .extracting(Finding::nextStep)
                .isEqualTo(new NextStep.Release(List.of(), List.of(inherited), false));

        hold();

        assertThat(diagnosis().active()).isEmpty();
    }

    private FindingEntry.Builder deadHolder() {
        return hang.finding().toBuilder().setKind(FindingKind.DEAD_HOLDER.id());
    }

    private void hold(ReportedKey... keys) {
        nowNanos += SECOND;
        signal(new Signal.Snapshot(List.of(keys), keys.length, nowNanos));
    }

    @Test
    void aFindingStaysAsItWasLastSeenWhenTheConnectionIsLost() {
        connect(1, hang.finding());
        Finding seen = diagnosis().active().getFirst();

        signal(new Signal.Lost(TARGET.observer(), Problem.verbatim("gone"), 0));
        nowNanos += SECOND;

        assertThat(diagnosis().active()).contains(seen);
    }

    @Test
    void deadlocksThatComeAndGoAreShownAlthoughTheirKeysAreFree() {
        FindingEntry.Builder cycles =
                hang.ofKind(FindingKind.DEADLOCK).toBuilder().addKeys(ByteString.copyFromUtf8("released"));
        cycles.addEvidenceBuilder().setName("deadlocks").setCount(17);

        connect(1, cycles.build());

        assertThat(diagnosis().active()).extracting(Finding::kind).containsExactly(FindingKind.DEADLOCK);
    }

    @ParameterizedTest
    @CsvSource({"DEADLOCK, 1, true", "DEADLOCK, 2, false", "HANGING_HOLDER, 1, false", "HANGING_HOLDER, 2, true"})
    void onlyTheKeysThatAFindingBlamesCanOutdateIt(FindingKind kind, int blamed, boolean isShown) {
        FindingEntry.Builder stored = hang.ofKind(kind).toBuilder().clearStep().clearEvidence();
        List<ByteString> keys = List.of(stored.getKeys(0), ByteString.copyFromUtf8("released"));
        stored.clearKeys().addAllKeys(kind == FindingKind.DEADLOCK ? keys : keys.reversed());
        stored.addEvidenceBuilder().setName("keys").setCount(blamed);

        connect(1, stored.build());

        assertThat(diagnosis().active()).hasSize(isShown ? 1 : 0);
    }

    @Test
    void aReaderThatKeepsFailingToReadAFindingJudgesForItself() {
        FindingEntry unknown =
                hang.finding().toBuilder().setKind("of a later version").build();
        connect(1, unknown);

        watch(30, () -> tell(0, unknown));

        assertThat(diagnosis().judged()).isEmpty();
    }
}
