package io.ticketing.app.operations.analysis.findings.checks;

import static io.ticketing.app.operations.analysis.findings.FindingKind.RESTART;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.findings.generator.Actor;
import io.ticketing.app.operations.analysis.findings.generator.Findings;
import io.ticketing.app.operations.analysis.findings.generator.Scene;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestartCheckTest {
    private final Scene scene = Scene.withoutDataDirectory();

    private void restartDuringAHold(double usualSeconds) {
        scene.usuallyHeld("ledger", usualSeconds).take("ledger");
        scene.run(1);
        scene.restart(8);
        scene.run(10);
    }

    @ParameterizedTest
    @CsvSource({"2.5, NOTICE", "3.5, WARNING"})
    void aLostLockIsHarmlessAfterThreeTimesItsUsualHold(double usual, Severity expected) {
        restartDuringAHold(usual);
        scene.findings().assertSeverity(RESTART, expected).assertEvidence(RESTART, "forgottenLocks", "grantedAgain");
    }

    @Test
    void aSecondHolderMakesItCritical() {
        restartDuringAHold(10);
        scene.queue(1, "ledger");
        scene.run(2);
        assertThat(scene.findings().assertSeverity(RESTART, Severity.CRITICAL).endedKinds())
                .isEmpty();
    }

    @Test
    void theLostLockOfADemonstrationIsNoFinding() {
        Actor ada = scene.usuallyHeld("ledger", 10);
        ada.take("ledger");
        scene.run(1);
        scene.adoptAs("ada", ada);
        scene.restart(8);
        scene.queue(1, "ledger");
        scene.run(2);

        scene.findings().assertSeverity(RESTART, null);
    }

    @Test
    void aLostLockIsNotJudgedByKeysWithAnotherLease() {
        scene.usuallyHeld("order:1", 0.1).leasing(3_600).take("order:2");
        scene.run(1);
        scene.restart(8);
        scene.run(10);
        scene.findings().assertSeverity(RESTART, Severity.WARNING);
    }

    @ParameterizedTest
    @CsvSource({"1, order:9, 2,", "2, order:9, 2, WARNING", "2, ledger, 2, NOTICE", "2, order:9, 40, NOTICE"})
    void oldTokensShowARestartOnlyIfSuchKeysAreTakenHereAndTheirLeasesCouldStillRun(
            int locks, String takenHere, int releasedAfter, Severity expected) {
        Actor holder = scene.client().leasing(30);
        IntStream.range(0, locks).forEach(id -> holder.take("order:" + id));
        scene.runUnobserved(1);
        scene.restart(1);
        scene.runUnobserved(2);
        scene.client().leasing(30).hold(takenHere, 0.1);
        scene.run(releasedAfter);
        holder.release();
        scene.run(2);
        Findings findings = scene.findings().assertSeverity(RESTART, expected);
        if (expected != null) {
            assertThat(findings.assertEvidence(RESTART, "unknownTokens").text(RESTART))
                    .contains("10.0.3.1", expected == Severity.WARNING ? "forgotten" : "another server");
        }
    }
}
