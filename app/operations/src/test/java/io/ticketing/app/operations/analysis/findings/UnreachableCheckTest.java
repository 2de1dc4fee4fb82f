package io.ticketing.app.operations.analysis.findings;

import static io.ticketing.app.operations.analysis.findings.FindingKind.HANGING_HOLDER;
import static io.ticketing.app.operations.analysis.findings.FindingKind.UNREACHABLE;

import io.ticketing.app.operations.analysis.findings.generator.Scene;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnreachableCheckTest {
    private Scene scene = new Scene();

    private void hide(int seconds) {
        scene.run(15);
        scene.setReachable(false);
        scene.run(seconds);
    }

    @ParameterizedTest
    @CsvSource({"4,", "6, WARNING"})
    void aServerGetsFiveSecondsToRestart(int seconds, Severity expected) {
        hide(seconds);
        scene.findings().assertSeverity(UNREACHABLE, expected);
    }

    @Test
    void aLeaderThatOnlyTheObserverCannotReachIsNotMissing() {
        scene = Scene.ofCluster();
        hide(10);
        scene.findings().assertWarnings(UNREACHABLE).assertEvidence(UNREACHABLE, "unseenSeconds");
    }

    @Test
    void aHangDoesNotEndBecauseItCannotBeSeen() {
        scene.usuallyHeld("ledger", 0.1).take("ledger");
        scene.run(1);
        scene.queue(2, "ledger");
        scene.run(10);
        hide(120);
        scene.findings().assertWarnings(HANGING_HOLDER, UNREACHABLE);
    }
}
