package io.ticketing.app.operations.analysis.findings.checks;

import static io.ticketing.app.operations.analysis.findings.FindingKind.HANGING_HOLDER;
import static io.ticketing.app.operations.analysis.findings.FindingKind.UNREACHABLE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.findings.generator.Scene;
import io.ticketing.app.operations.state.ClusterObservations;
import io.ticketing.observer.Signal;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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

    /** A monitor takes a refusal for a lost connection, so that it can try again. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aServerThatIsTooOldIsNotSaidToBeDown(boolean isMonitor) {
        ReportingNodes nodes = new ReportingNodes(1, false);
        HostPort port = ClusterObservations.observer(0);
        Problem tooOld = Problem.of("observer.old", port, "0.5.0", "0.7.0", "0.6.0");
        nodes.frozen.add(0);
        nodes.send(0, isMonitor ? new Signal.Lost(port, tooOld, nodes.script.now) : new Signal.Refused(port, tooOld));
        nodes.run(10);

        assertThat(nodes.findings())
                .singleElement(STRING)
                .contains("too old to be observed", "Upgrade the server")
                .doesNotContain("may be down", "tunnel");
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
