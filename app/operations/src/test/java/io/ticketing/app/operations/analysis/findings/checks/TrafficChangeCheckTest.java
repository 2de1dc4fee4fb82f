package io.ticketing.app.operations.analysis.findings.checks;

import static io.ticketing.app.operations.analysis.findings.FindingKind.TRAFFIC_CHANGE;
import static io.ticketing.app.operations.analysis.findings.FindingKind.UNREACHABLE;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.findings.generator.Actor;
import io.ticketing.app.operations.analysis.findings.generator.Scene;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TrafficChangeCheckTest {
    private final Scene scene = new Scene();
    private final Actor client = scene.client();

    private void send(int seconds, double perSecond) {
        scene.times((int) (seconds * perSecond), 1 / perSecond, id -> client.hold("order:" + id, 0.01));
    }

    @ParameterizedTest
    @CsvSource({"2, 24,", "2, 29, NOTICE", "0.8, 29,", "1, 29, NOTICE", "2, 895, NOTICE", "2, 905,"})
    void aStopOfSteadyTrafficIsToldFromTwentyFiveSecondsToAQuarterOfAnHour(
            double perSecond, int silent, Severity expected) {
        send(60, perSecond);
        scene.run(silent);
        scene.findings().assertSeverity(TRAFFIC_CHANGE, expected);
    }

    @ParameterizedTest
    @CsvSource({"15,", "20, NOTICE"})
    void trafficIsSteadyAfterTwentySeconds(int seconds, Severity expected) {
        send(seconds, 2);
        scene.run(30);
        scene.findings().assertSeverity(TRAFFIC_CHANGE, expected);
    }

    @ParameterizedTest
    @CsvSource({"9,", "11, NOTICE"})
    void trafficMustGrowFivefold(int perSecond, Severity expected) {
        send(60, 2);
        send(35, perSecond);
        scene.findings().assertSeverity(TRAFFIC_CHANGE, expected);
    }

    @Test
    void aTimeThatWasNotObservedIsNoStop() {
        client.repeat("ledger", 0.01, 0.5);
        scene.run(60);
        scene.setReachable(false);
        scene.run(60);
        scene.setReachable(true);
        scene.run(5);
        assertThat(scene.findings().assertSeverity(TRAFFIC_CHANGE, null).endedKinds())
                .containsExactly(UNREACHABLE);
    }

    @ParameterizedTest
    @CsvSource({"0", "12"})
    void changedTrafficDoesNotBecomeTheUsual(int perSecond) {
        send(60, 2);
        if (perSecond == 0) {
            scene.run(120);
        } else {
            send(120, perSecond);
        }
        assertThat(List.of(
                        scene.pattern("order:*").balance(),
                        scene.assess().clients().getFirst().balance()))
                .map(balance -> balance.usual().orElseThrow())
                .allSatisfy(
                        usual -> assertThat(usual.perSecond(usual.requests())).isBetween(1.8, 2.2));
    }
}
