package io.ticketing.app.operations.analysis.findings.checks;

import static io.ticketing.app.operations.analysis.findings.FindingKind.DEGRADED;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.findings.generator.Actor;
import io.ticketing.app.operations.analysis.findings.generator.Scene;
import io.ticketing.app.operations.settings.names.KeyUse;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DegradedCheckTest {
    private final Scene scene = new Scene();
    private final List<Actor> clients = scene.clients(7);

    /** Grants four keys a second. After every so many grants, a second request for the same key times out. */
    private void work(int seconds, int grantsPerTimeout) {
        scene.times(4 * seconds, 0.125, id -> {
            clients.get(id % 7).waiting(1).hold("customer:" + id, 1.5);
            scene.run(0.125);
            if (id % grantsPerTimeout == grantsPerTimeout - 1) {
                clients.get((id + 1) % 7).waiting(1).hold("customer:" + id, 1.5);
            }
        });
    }

    @ParameterizedTest
    @CsvSource({"120,", "24, WARNING"})
    void onePercentOfNewTimeOutsIsAWarningWithoutAnyCause(int grantsPerTimeout, Severity expected) {
        work(90, grantsPerTimeout);
        scene.findings().assertSeverity(DEGRADED, expected);
    }

    @ParameterizedTest
    @CsvSource({"18,", "25, WARNING"})
    void theTimeOutsMustLastForTwentySeconds(int seconds, Severity expected) {
        work(seconds, 3);
        scene.findings().assertSeverity(DEGRADED, expected);
    }

    @Test
    @Tag("exhaustive")
    void timeOutsStayAWarningHoweverLongTheyLast() {
        work(600, 3);
        assertThat(scene.findings().assertWarnings(DEGRADED).assertOffers().text(DEGRADED))
                .containsPattern("2[4-6] % of the requests for customer:\\* time out")
                .contains("No single key or client");
    }

    @Test
    void aClientThatCausesMoreThanHalfOfTheWaitingIsNotCleared() {
        scene.times(180, 0.25, id -> {
            clients.get(id % 9 < 5 ? 0 : id % 9 - 4).hold("customer:" + id, 1.5);
            scene.run(0.25);
            clients.get(5 + id % 2).waiting(1).hold("customer:" + id, 1.5);
        });
        assertThat(scene.findings().text(DEGRADED)).doesNotContain("No single key or client");
    }

    @Test
    void refusedTriesAreNoHarm() {
        scene.times(20, 5, _ -> clients.forEach(client -> client.trying().hold("report", 1)));
        scene.findings().assertCalm();
    }

    @Test
    void declaringAJobQuietsItsTimeOuts() {
        work(60, 3);
        scene.findings().assertWarnings(DEGRADED);
        scene.declare("customer:*", KeyUse.JOB);
        work(40, 3);
        scene.findings().assertCalm();
    }

    @Test
    void aDeclaredHoldDoesNotExcuseTimeOuts() {
        scene.declareHold("customer:*", 5);
        work(60, 3);
        scene.findings().assertWarnings(DEGRADED);
    }

    @Test
    void aHostThatMerelyDoesMostOfTheWorkIsNoCulprit() {
        scene.times(180, 0.25, id -> {
            clients.get(id % 10 < 9 ? 0 : 1).hold("customer:" + id, 1.5);
            scene.run(0.25);
            clients.get(2 + id % 5).waiting(1).hold("customer:" + id, 1.5);
        });
        assertThat(scene.findings().text(DEGRADED)).doesNotContain("10.0.3.1", "No single key or client");
    }
}
