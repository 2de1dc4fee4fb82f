package io.ticketing.app.operations.analysis.findings.checks;

import static io.ticketing.app.operations.analysis.findings.FindingKind.STARVATION;

import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.findings.generator.Actor;
import io.ticketing.app.operations.analysis.findings.generator.Scene;
import io.ticketing.app.operations.settings.names.KeyUse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StarvationCheckTest {
    private final Scene scene = new Scene();

    private void poll(double everySeconds, int seconds) {
        scene.clients(2).forEach(client -> client.repeat("index", 0.5, 0.01));
        scene.usuallyHeld("other", 0.1).trying().repeat("index", 0.5, everySeconds);
        scene.run(seconds);
    }

    @ParameterizedTest
    @CsvSource({"1, 15,", "1, 18, WARNING", "5, 29,", "5, 31, WARNING"})
    void aClientMustBePassedOverSixTimesAndForFifteenSeconds(double every, int seconds, Severity expected) {
        poll(every, seconds);
        scene.findings().assertSeverity(STARVATION, expected);
    }

    @Test
    void theInstanceThatAlwaysLosesAScheduledJobIsNotStarved() {
        Actor winner = scene.client().trying();
        Actor loser = scene.client().trying();
        scene.times(30, 2, _ -> {
            winner.hold("report", 1);
            scene.run(0.5);
            loser.hold("report", 1);
        });
        scene.findings().assertCalm();
    }

    @Test
    void theEvidenceKeepsItsReleasedNames() {
        poll(1, 30);
        scene.findings().assertEvidence(STARVATION, "starvedClients", "tries", "grantsToOthers", "lostSeconds");
    }

    @Test
    void declaringAJobQuietsIt() {
        poll(1, 30);
        scene.findings().assertWarnings(STARVATION);
        scene.declare("index", KeyUse.JOB);
        scene.run(10);
        scene.findings().assertCalm();
    }
}
