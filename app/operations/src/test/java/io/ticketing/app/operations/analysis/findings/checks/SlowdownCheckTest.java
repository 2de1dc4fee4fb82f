package io.ticketing.app.operations.analysis.findings.checks;

import static io.ticketing.app.operations.analysis.findings.FindingKind.SLOWDOWN;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.findings.generator.Actor;
import io.ticketing.app.operations.analysis.findings.generator.Findings;
import io.ticketing.app.operations.analysis.findings.generator.Scene;
import java.util.List;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SlowdownCheckTest {
    private final Scene scene = new Scene();
    private final List<Actor> clients = scene.clients(4);

    /** Sends a request every half second. Four in a row are for the same key, so longer holds make them wait. */
    private void work(int seconds, double holdSeconds) {
        scene.times(2 * seconds, 0.5, turn -> clients.get(turn % 4).hold("order:" + turn / 4, holdSeconds));
    }

    @ParameterizedTest
    @CsvSource({"0.4, 1.5, WARNING", "0.1, 0.45,", "0.2, 0.75,", "0.2, 0.85, WARNING"})
    void holdsMustHaveGrownFourfoldUnlessTheWaitsAreLong(double usual, double now, Severity expected) {
        work(60, usual);
        work(60, now);
        scene.findings().assertSeverity(SLOWDOWN, expected).assertOffers();
    }

    @ParameterizedTest
    @CsvSource({"10,", "25, WARNING"})
    void theWaitsMustLast(int seconds, Severity expected) {
        work(60, 0.1);
        work(seconds, 2);
        scene.findings().assertSeverity(SLOWDOWN, expected);
    }

    @Test
    @Tag("exhaustive")
    void aLongIncidentNeverBecomesTheUsual() {
        work(60, 0.1);
        work(15 * 60, 2);
        Findings findings = scene.findings().assertWarnings(SLOWDOWN);
        assertThat(findings.evidence(SLOWDOWN, "usualHoldSeconds")).isBetween(0.1, 0.12);
        assertThat(findings.text(SLOWDOWN)).contains("Holds of order:* take 2 s", "on 4 clients");
    }

    @ParameterizedTest
    @CsvSource({"2,", "3, WARNING"})
    void threeClientsThatStallAtOnceShareACause(int stalled, Severity expected) {
        work(60, 0.1);
        scene.times(stalled, 0, id -> {
            clients.get(id).take("order:" + id);
            scene.run(0.5);
            scene.queue(1, "order:" + id);
        });
        scene.run(15);
        scene.findings().assertSeverity(SLOWDOWN, expected);
    }

    @Test
    void declaringTwiceTheHoldQuietsIt() {
        work(60, 0.1);
        work(60, 2);
        scene.findings().assertWarnings(SLOWDOWN);
        scene.declareHold("order:*", 5);
        work(20, 2);
        scene.findings().assertCalm();
    }

    @Test
    void theSlowdownsOfTwoApplicationsAreTwoFindingsThatEndByThemselves() {
        List<Actor> others = scene.clients(4);
        BiConsumer<Double, Double> both = (orders, wallets) -> scene.times(180, 0.5, turn -> {
            clients.get(turn % 4).hold("order:" + turn / 4, orders);
            others.get(turn % 4).hold("wallet:" + turn / 4, wallets);
        });
        both.accept(0.1, 0.1);
        both.accept(2.0, 2.0);
        assertThat(scene.assess().diagnosis().active())
                .extracting(Finding::subject)
                .containsExactlyInAnyOrder("order:*", "wallet:*");
        both.accept(0.1, 2.0);
        assertThat(scene.assess().diagnosis().active())
                .extracting(Finding::subject)
                .containsExactly("wallet:*");
    }

    @Test
    void aSlowdownLastsAsLongAsItsHoldsStaySlow() {
        work(60, 0.1);
        work(60, 2);
        // Nobody has to wait for a key of its own.
        scene.times(60, 2, turn -> clients.get(turn % 4).hold("order:" + turn, 2));
        assertThat(scene.findings().assertWarnings(SLOWDOWN).only(SLOWDOWN).isPaused())
                .isFalse();
        scene.times(120, 2, turn -> clients.get(turn % 4).hold("order:" + turn, 2));
        scene.findings().assertSeverity(SLOWDOWN, Severity.NOTICE);
        work(40, 0.1);
        scene.findings().assertSeverity(SLOWDOWN, null);
    }
}
