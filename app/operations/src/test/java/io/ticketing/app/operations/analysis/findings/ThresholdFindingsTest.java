package io.ticketing.app.operations.analysis.findings;

import static io.ticketing.app.operations.analysis.findings.FindingKind.HANGING_HOLDER;
import static io.ticketing.app.operations.analysis.findings.FindingKind.THRESHOLD;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.alarms.Alarm;
import io.ticketing.app.operations.analysis.alarms.AlarmsSnapshot;
import io.ticketing.app.operations.analysis.alarms.ClockReading;
import io.ticketing.app.operations.analysis.findings.generator.Actor;
import io.ticketing.app.operations.analysis.findings.generator.Scene;
import io.ticketing.app.operations.analysis.ledger.Polling;
import java.util.List;
import java.util.Optional;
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
    void theWaitOfAStandbyComesWithoutTheChartThatLeavesItOut(String threshold) {
        scene.watch(threshold);
        standBy();

        assertThat(scene.findings().only(THRESHOLD).chart()).isEmpty();
    }

    @Test
    void anEarlierWaitIsNoEvidenceForTheWaitOfAStandby() {
        Actor worker = scene.client().leasing(60);
        scene.times(Polling.MANY_TURNS, 1, _ -> worker.hold("ledger", 0.1));
        worker.take("ledger");
        scene.run(1);
        scene.client().waiting(50).take("ledger");
        scene.run(120);
        scene.watch("wait>29s");
        standBy();

        assertThat(scene.insight().activity().waitSeconds().highest()).isGreaterThan(40);
        assertThat(scene.findings().only(THRESHOLD).chart()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"7, true", "60, false", "-60, false"})
    void aWaitIsEvidenceOnlyForAnAlarmOfAboutItsTime(long secondsAfterTheWait, boolean hasChart) {
        scene.watch("wait>100ms");
        scene.usuallyHeld("ledger", 0.1).hold("ledger", 0.4);
        scene.run(0.1);
        scene.queue(1, "ledger");
        scene.run(2);
        Alarm real = scene.alarms().getFirst();
        ClockReading at = new ClockReading(real.start().nanos() + secondsAfterTheWait * Check.SECOND, 0);
        Alarm moved = new Alarm(real.number(), real.threshold(), real.about(), at, Optional.of(at), real.worst());

        Diagnosis diagnosis = scene.insight().diagnosisWith(new AlarmsSnapshot(List.of(), List.of(moved), 0, 0));

        assertThat(diagnosis.ended().getFirst().chart().isPresent()).isEqualTo(hasChart);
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
