package io.ticketing.app.operations.analysis.findings.engine;

import static io.ticketing.app.operations.analysis.findings.FindingKind.HANGING_HOLDER;
import static io.ticketing.app.operations.analysis.findings.FindingKind.THRESHOLD;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.findings.generator.Scene;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ThresholdFindingsTest {
    private final Scene scene = new Scene();

    private void queue(String threshold, int waiters) {
        scene.watch(threshold);
        scene.usuallyHeld("ledger", 0.1).take("ledger");
        scene.run(1);
        scene.queue(waiters, "ledger");
        scene.run(7);
    }

    @ParameterizedTest
    @CsvSource({"waiters>3, 3,", "waiters>3, 4, WARNING", "waiters>50, 51, NOTICE"})
    void onlyAThresholdThatTheUserChoseIsAWarning(String threshold, int waiters, Severity expected) {
        queue(threshold, waiters);
        scene.findings().assertSeverity(THRESHOLD, expected);
    }

    @Test
    void aLongWaitComesWithAChartThatShowsIt() {
        queue("wait>3s", 1);

        assertThat(scene.findings().only(THRESHOLD).chart())
                .hasValueSatisfying(
                        chart -> assertThat(chart.series().highest()).isGreaterThan(3));
    }

    @ParameterizedTest
    @ValueSource(strings = {"wait>29s", "wait>3s"})
    void theWaitOfAStandbyComesWithAChartThatShowsIt(String threshold) {
        scene.watch(threshold);
        standBy();

        assertThat(scene.findings()
                        .only(THRESHOLD)
                        .chart()
                        .orElseThrow()
                        .series()
                        .highest())
                .isGreaterThan(29);
    }

    private void standBy() {
        scene.client().leasing(250).take("leader");
        scene.run(1);
        scene.client().waiting(250).take("leader");
        scene.run(40);
    }

    @Test
    void aFindingThatExplainsTheAlarmReplacesIt() {
        queue("waiters>3", 4);
        assertThat(scene.findings().evidence(THRESHOLD, "worst")).isEqualTo(4);
        scene.run(15);
        scene.findings().assertWarnings(HANGING_HOLDER);
    }
}
