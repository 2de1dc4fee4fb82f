package io.ticketing.app.operations.analysis.statistics.pattern;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.findings.generator.Actor;
import io.ticketing.app.operations.analysis.findings.generator.Scene;
import io.ticketing.app.operations.columns.PatternColumns;
import io.ticketing.app.operations.settings.names.KeyUse;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LeaseRulesTest {
    private final Scene scene = new Scene();

    private void work(int holds, double seconds, int lease) {
        Actor client = scene.client().leasing(lease);
        scene.times(holds, seconds + 1, _ -> client.hold("ledger:1", seconds));
    }

    private int suggestedSeconds() {
        return scene.pattern("ledger:*").suggestedLeaseSeconds();
    }

    @ParameterizedTest
    @CsvSource({
        "19, 0.1, 600, 0",
        "20, 0.1, 600, 15",
        "20, 0.1, 30, 0",
        "20, 0.1, 31, 15",
        "20, 4, 79, 0",
        "20, 4, 81, 20"
    })
    void twentyHoldsShowThatALeaseIsNeedlesslyLong(int holds, double held, int lease, int expected) {
        work(holds, held, lease);
        assertThat(suggestedSeconds()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"20, 100", "120, 0"})
    void aLongHoldCountsAfterItHasLeftTheWindow(int held, int expected) {
        work(1, held, 600);
        scene.run(600);
        work(20, 0.1, 600);
        assertThat(suggestedSeconds()).isEqualTo(expected);
    }

    @Test
    void aHoldThatRunsSinceBeforeTheObservationCounts() {
        scene.client().take("ledger:2");
        scene.runUnobserved(120);
        work(20, 0.1, 600);
        assertThat(suggestedSeconds()).isZero();
    }

    @Test
    void noLeaseIsCalledLongEnoughWhileAHoldIsOverdue() {
        work(20, 0.1, 600);
        Actor hanging = scene.client().leasing(600);
        hanging.take("ledger:1");
        scene.run(1);
        scene.queue(2, "ledger:1");
        scene.run(5);
        assertThat(scene.pattern("ledger:*").fit()).isNotEqualTo(LeaseFit.OVERDUE);

        scene.run(39);
        PatternSummary during = scene.pattern("ledger:*");
        assertThat(during.fit()).isEqualTo(LeaseFit.OVERDUE);
        assertThat(Duration.ofNanos(during.overdueHold())).isBetween(Duration.ofSeconds(44), Duration.ofSeconds(47));
        assertThat(during.suggestedLeaseSeconds()).isZero();

        hanging.release();
        scene.run(5);
        assertThat(scene.pattern("ledger:*").fit()).isEqualTo(LeaseFit.RARELY_NEEDED);
    }

    private Actor hang(int seconds) {
        work(20, 0.05, 1_800);
        Actor hanging = scene.client().leasing(1_800);
        hanging.take("ledger:1");
        scene.run(seconds);
        return hanging;
    }

    private void force(Actor holder) {
        scene.person().releaseFor(holder);
        scene.run(2);
        scene.explainRelease(holder, "hangs", true);
    }

    private PatternSummary afterMoreWork() {
        scene.run(2);
        work(20, 0.05, 1_800);
        return scene.pattern("ledger:*");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aHangThatEndedByForceOrByItsLeaseIsNoEvidenceOfWork(boolean isForced) {
        Actor hanging = hang(isForced ? 385 : 1_810);
        if (isForced) {
            force(hanging);
        }
        assertThat(afterMoreWork())
                .returns(LeaseFit.NEEDLESSLY_LONG, PatternSummary::fit)
                .returns(15, PatternSummary::suggestedLeaseSeconds);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aHangThatItsHolderReleasedIsNamedAndForbidsAShorterLease(boolean wasForcedBefore) {
        Actor hanging = hang(60);
        if (wasForcedBefore) {
            force(hanging);
        }
        scene.run(wasForcedBefore ? 323 : 325);
        hanging.release();
        scene.run(600);
        PatternSummary after = afterMoreWork();
        assertThat(after.fit()).isEqualTo(LeaseFit.RARELY_NEEDED);
        assertThat(after.suggestedLeaseSeconds()).isZero();
        assertThat(PatternColumns.durationOfVerdict(after)).isEqualTo("6 min 25 s");
    }

    @Test
    void aReleaseFromAnotherHostThatNobodyExplainsMayEndWork() {
        scene.client().releaseFor(hang(385));
        assertThat(afterMoreWork().fit()).isEqualTo(LeaseFit.RARELY_NEEDED);
    }

    @Test
    void aReleaseAfterTheLeaseForbidsAShorterOneAfterItHasLeftTheWindow() {
        hang(1_900).release();
        scene.run(600);
        assertThat(afterMoreWork().fit()).isEqualTo(LeaseFit.RARELY_NEEDED);
    }

    @Test
    void theLongHoldOfAPossibleLeaderIsNotOverdue() {
        scene.client().leasing(600).take("scheduler");
        scene.run(1);
        scene.client().waiting(600).take("scheduler");
        scene.run(120);

        assertThat(scene.pattern("scheduler").fit()).isEqualTo(LeaseFit.UNKNOWN);
    }

    @Test
    void aDeclaredHoldCounts() {
        scene.declareHold("ledger:*", 20);
        work(20, 0.1, 600);
        assertThat(suggestedSeconds()).isEqualTo(100);
    }

    @Test
    void aHoldThatIsDeclaredForOneOfTheKeysCounts() {
        scene.declareHold("ledger:1", 20);
        work(20, 0.1, 600);
        assertThat(suggestedSeconds()).isEqualTo(100);
    }

    @ParameterizedTest
    @CsvSource({"MUTEX, 15", "JOB, 15", "LEADER, 0", "MARKER, 0"})
    void keysThatAreMeantToStayKeepTheirLease(KeyUse use, int expected) {
        scene.declare("ledger:*", use);
        work(20, 0.1, 600);
        assertThat(suggestedSeconds()).isEqualTo(expected);
    }
}
