package io.ticketing.app.operations.analysis.findings.checks;

import static io.ticketing.app.operations.analysis.findings.FindingKind.SLOW_CLIENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.findings.generator.Actor;
import io.ticketing.app.operations.analysis.findings.generator.Findings;
import io.ticketing.app.operations.analysis.findings.generator.Scene;
import java.util.List;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SlowClientCheckTest {
    private final Scene scene = new Scene();

    private void work(double slowSeconds, int others, double othersSeconds) {
        scene.client().repeat("invoice", slowSeconds, 0.01);
        scene.clients(others).forEach(client -> client.repeat("invoice", othersSeconds, 0.01));
        scene.run(60);
    }

    @Test
    void theOneSlowClientIsNamedWithItsShare() {
        work(3, 5, 0.05);
        Findings findings = scene.findings().assertWarnings(SLOW_CLIENT).assertOffers();
        assertThat(findings.text(SLOW_CLIENT))
                .startsWith("10.0.3.1 holds invoice for 3 s, while 5 other clients need only 5");
        assertThat(findings.evidence(SLOW_CLIENT, "share")).isBetween(0.9, 0.94);
        assertThat(findings.endedKinds()).isEmpty();
    }

    @Test
    void theQueueCountsAlsoWhileTheHoldInFrontOfItIsYoung() {
        work(3, 5, 0.05);
        for (int second = 0; second < 8; second++) {
            scene.run(1);
            assertThat(scene.findings().evidence(SLOW_CLIENT, "waitingBehind")).isBetween(4.0, 5.0);
        }
    }

    @ParameterizedTest
    @CsvSource({"1.25,", "1.7, WARNING"})
    void itMustCauseSixtyPercentOfTheWaiting(double slow, Severity expected) {
        work(slow, 5, 0.2);
        scene.findings().assertSeverity(SLOW_CLIENT, expected);
    }

    @ParameterizedTest
    @CsvSource({"2, WARNING", "4,"})
    void itsHoldsMustBeLongerThanTheDeclaredOne(int declared, Severity expected) {
        scene.declareHold("invoice", declared);
        work(3, 5, 0.05);
        scene.findings().assertSeverity(SLOW_CLIENT, expected);
    }

    @Test
    void aSlowClientForWhichNobodyWaitsDoesNoHarm() {
        scene.client().repeat("order:1", 3, 1);
        scene.clients(3).forEach(client -> client.repeat("order:2", 0.05, 1));
        scene.run(60);
        scene.findings().assertCalm();
    }

    @Test
    void declaringTwiceItsHoldQuietsIt() {
        work(2.4, 3, 0.05);
        scene.findings().assertWarnings(SLOW_CLIENT);
        scene.declareHold("invoice", 5);
        scene.run(20);
        scene.findings().assertCalm();
    }

    @Test
    void manyLocksThatOneHangReleasesAtOnceMakeNoSlowClient() {
        List<Actor> web = scene.clients(4);
        IntConsumer request = turn -> web.get(turn % 4).waiting(2).hold("customer:" + turn % 10, 0.05);
        scene.times(200, 0.3, request);
        Actor script = scene.client();
        scene.times(8, 0, id -> script.take("customer:" + id));
        scene.times(200, 0.3, request);
        script.release();
        scene.times(20, 0.3, request);
        scene.findings().assertSeverity(SLOW_CLIENT, null);
    }

    @Test
    void aFewLongHoldsAmongManyShortOnesMakeNoSlowClient() {
        List<Actor> clients = scene.clients(4);
        clients.forEach(client -> client.waiting(1).repeat("stock", 0.05, 0.5));
        scene.run(60);

        scene.times(4, 8, _ -> clients.getFirst().fork().waiting(5).hold("stock", 4));

        scene.findings().assertSeverity(SLOW_CLIENT, null);
    }
}
