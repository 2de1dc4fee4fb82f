package io.ticketing.app.operations.analysis.findings.checks;

import static io.ticketing.app.operations.analysis.findings.FindingKind.REPLICAS_DIFFER;

import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.findings.generator.Scene;
import org.junit.jupiter.api.Test;

class ReplicasDifferCheckTest {
    private final Scene scene = Scene.ofCluster();

    @Test
    void anotherChecksumForTheSameEntryIsCritical() {
        scene.client().repeat("ledger", 0.1, 2);
        scene.run(10);
        scene.findings().assertCalm();
        scene.damageFollower();
        scene.run(10);
        scene.findings()
                .assertSeverity(REPLICAS_DIFFER, Severity.CRITICAL)
                .assertEvidence(REPLICAS_DIFFER, "appliedIndex");
    }
}
