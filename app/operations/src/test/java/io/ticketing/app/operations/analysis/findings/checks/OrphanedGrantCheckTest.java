package io.ticketing.app.operations.analysis.findings.checks;

import static io.ticketing.app.operations.analysis.findings.FindingKind.ORPHANED_GRANT;

import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.findings.generator.Actor;
import io.ticketing.app.operations.analysis.findings.generator.Scene;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OrphanedGrantCheckTest {
    private final Scene scene = Scene.ofCluster();

    @ParameterizedTest
    @CsvSource({"1,", "3, WARNING"})
    void aRetryBehindItsOwnGrantIsToldAfterTwoSeconds(int seconds, Severity expected) {
        Actor client = scene.usuallyHeld("ledger", 0.1);
        scene.loseNextGrant();
        client.take("ledger");
        scene.run(seconds);
        scene.findings().assertSeverity(ORPHANED_GRANT, expected).assertOffersIf(expected != null, "ledger");
    }

    @ParameterizedTest
    @CsvSource({"0.5, 4,", "0.5, 7, NOTICE", "0.5, 22, WARNING", "2, 7,"})
    void aGrantFromALeadersLastSecondIsSuspectedFiveSecondsAfterTheElection(
            double before, int after, Severity expected) {
        scene.usuallyHeld("ledger", 0.1).take("ledger");
        scene.run(before);
        scene.failOver(1);
        scene.run(1);
        scene.queue(1, "ledger");
        scene.run(after);
        scene.findings().assertSeverity(ORPHANED_GRANT, expected);
    }

    @Test
    void aMarkerIsNeverOffered() {
        Actor consumer = scene.client().trying();
        scene.times(10, 1, id -> consumer.take("payment:" + id));
        scene.loseNextGrant();
        consumer.take("payment:10");
        scene.run(10);
        scene.findings().assertCalm();
    }

    @Test
    void theEvidenceKeepsItsReleasedNames() {
        Actor client = scene.usuallyHeld("ledger", 0.1);
        scene.loseNextGrant();
        client.take("ledger");
        scene.run(5);
        scene.findings()
                .assertEvidence(
                        ORPHANED_GRANT,
                        "keys",
                        "retried",
                        "leaseLeftSeconds",
                        "blockedClients",
                        "waiting",
                        "lostSeconds");
    }
}
