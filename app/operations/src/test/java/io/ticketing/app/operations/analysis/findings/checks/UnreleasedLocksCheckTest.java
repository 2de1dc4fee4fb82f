package io.ticketing.app.operations.analysis.findings.checks;

import static io.ticketing.app.operations.analysis.findings.FindingKind.LEASE_OVERRUN;
import static io.ticketing.app.operations.analysis.findings.FindingKind.UNRELEASED_LOCKS;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.findings.generator.Actor;
import io.ticketing.app.operations.analysis.findings.generator.Findings;
import io.ticketing.app.operations.analysis.findings.generator.Scene;
import io.ticketing.app.operations.settings.names.KeyUse;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnreleasedLocksCheckTest {
    private final Scene scene = new Scene();
    private final Actor worker = scene.client().leasing(5);

    @BeforeEach
    void workAsUsual() {
        scene.times(20, 2, _ -> worker.hold("emails", 0.1));
    }

    private void forget(int times, double waitedSeconds) {
        Actor forgetful = scene.client().leasing(5);
        scene.times(times, 5 + waitedSeconds, _ -> {
            forgetful.take("emails");
            scene.run(5 - waitedSeconds);
            worker.hold("emails", 0.1);
        });
    }

    @ParameterizedTest
    @CsvSource({"2, 4,", "3, 4, WARNING", "3, 1.5,", "3, 1.8, WARNING"})
    void threeExpiriesMustHaveCostFiveSeconds(int times, double waited, Severity expected) {
        forget(times, waited);
        scene.findings().assertSeverity(UNRELEASED_LOCKS, expected).assertOffers();
    }

    @Test
    void aCrashLoopIsOneFindingInsteadOfManyDeadHolders() {
        Actor crashing = scene.client().leasing(5);
        scene.times(9, 9, _ -> {
            crashing.take("emails");
            scene.run(1);
            crashing.reconnect();
            worker.hold("emails", 0.1);
        });
        Findings findings = scene.findings().assertWarnings(UNRELEASED_LOCKS).assertOffers();
        assertThat(findings.text(UNRELEASED_LOCKS))
                .contains("9 locks on emails", "Each time, the holder (10.0.3.2) disconnected");
        assertThat(findings.endedKinds()).isEmpty();
    }

    @Test
    void holdersThatReleaseLateAreSlowAndNotForgetful() {
        Actor slow = scene.client().leasing(5);
        scene.times(5, 9, _ -> {
            slow.hold("emails", 7);
            scene.run(1);
            worker.hold("emails", 0.1);
        });
        scene.findings().assertWarnings(LEASE_OVERRUN);
    }

    @Test
    void declaringAJobQuietsIt() {
        forget(5, 4);
        scene.findings().assertWarnings(UNRELEASED_LOCKS);
        scene.declare("emails", KeyUse.JOB);
        forget(2, 4);
        scene.findings().assertCalm();
    }
}
