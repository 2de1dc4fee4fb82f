package io.ticketing.app.operations.analysis.findings;

import static io.ticketing.app.operations.analysis.findings.FindingKind.NODE_DOWN;

import io.ticketing.app.operations.analysis.findings.generator.Scene;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeDownCheckTest {
    private final Scene scene = Scene.ofCluster();

    @ParameterizedTest
    @CsvSource({"19, NOTICE", "21, WARNING"})
    void aNodeGetsTwentySecondsToRestart(int seconds, Severity expected) {
        scene.run(10);
        scene.killFollower();
        scene.run(seconds);
        scene.findings().assertSeverity(NODE_DOWN, expected).assertEvidence(NODE_DOWN, "awaySeconds", "nodes");
    }
}
