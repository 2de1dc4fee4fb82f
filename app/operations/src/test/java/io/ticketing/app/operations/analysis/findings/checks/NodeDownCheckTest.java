package io.ticketing.app.operations.analysis.findings.checks;

import static io.ticketing.app.operations.analysis.findings.FindingKind.NODE_DOWN;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.findings.FindingFormatter;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.findings.generator.Scene;
import io.ticketing.app.operations.settings.names.NameTable;
import org.junit.jupiter.api.Test;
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

    @Test
    void aNodeThatNoLeaderIsLeftToMissIsNamedToo() {
        scene.run(10);
        scene.killFollower();
        scene.run(30);
        assertThat(scene.findings().text(NODE_DOWN)).doesNotContain("either");

        scene.failOver(600);
        scene.killFollower();
        scene.run(10);

        assertThat(scene.findings().text(NODE_DOWN)).containsPattern("n[01].* cannot be reached either");
        assertThat(new FindingFormatter(NameTable.EMPTY, scene.assess().at())
                        .subject(scene.findings().only(FindingKind.NO_LEADER)))
                .matches("n[01], n2");
    }
}
