package io.ticketing.app.operations.analysis.findings;

import static io.ticketing.app.operations.analysis.findings.FindingKind.NO_LEADER;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.findings.generator.Scene;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NoLeaderCheckTest {
    private final Scene scene = Scene.ofCluster();

    @ParameterizedTest
    @CsvSource({"4,", "6, CRITICAL"})
    void anElectionMayTakeFiveSeconds(int seconds, Severity expected) {
        scene.run(10);
        scene.failOver(60);
        scene.run(seconds);
        scene.findings().assertSeverity(NO_LEADER, expected);
    }

    @ParameterizedTest
    @CsvSource({"1, they have elected no leader", "2, The majority is lost"})
    void theFindingSaysWhetherAMajorityRuns(int killed, String words) {
        scene.run(10);
        scene.failOver(60);
        scene.times(killed, 10, _ -> scene.killFollower());
        assertThat(scene.findings()
                        .assertEvidence(NO_LEADER, "nodes", "answering", "majority", "withoutLeaderSeconds")
                        .text(NO_LEADER))
                .contains(words);
    }
}
