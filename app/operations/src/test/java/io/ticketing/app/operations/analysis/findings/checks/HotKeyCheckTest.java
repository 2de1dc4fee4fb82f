package io.ticketing.app.operations.analysis.findings.checks;

import static io.ticketing.app.operations.analysis.findings.FindingKind.HOT_KEY;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.findings.generator.Actor;
import io.ticketing.app.operations.analysis.findings.generator.Scene;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HotKeyCheckTest {
    private final Scene scene = new Scene();

    private List<Actor> rush(int count, double holdSeconds) {
        List<Actor> clients = scene.clients(count);
        clients.forEach(client -> client.repeat("stock", holdSeconds, 0.001));
        return clients;
    }

    @ParameterizedTest
    @CsvSource({
        "4, 0.5, 40,",
        "5, 0.5, 40, WARNING",
        "6, 0.13, 40,",
        "6, 0.17, 40, WARNING",
        "6, 0.5, 14,",
        "6, 0.5, 17, WARNING"
    })
    void fourRequestsMustWaitThreeQuartersOfASecondForFifteenSeconds(
            int clients, double hold, int seconds, Severity expected) {
        rush(clients, hold);
        scene.run(seconds);
        scene.findings().assertSeverity(HOT_KEY, expected).assertOffers();
    }

    @ParameterizedTest
    @CsvSource({"0.9, true", "1.1, false"})
    void theHoldersAreClearedOnlyIfNoneHoldsTwiceAsLong(double longest, boolean areCleared) {
        rush(5, 0.5);
        rush(1, longest);
        scene.run(40);
        assertThat(scene.findings().text(HOT_KEY).contains("No single holder is at fault"))
                .isEqualTo(areCleared);
    }

    @Test
    void aRushThatHasEndedIsToldAtItsWorst() {
        List<Actor> steady = rush(5, 0.5);
        List<Actor> peak = rush(8, 0.5);
        scene.run(40);
        peak.forEach(Actor::stop);
        scene.run(40);
        steady.forEach(Actor::stop);
        scene.run(20);
        assertThat(scene.findings().assertCalm().text(HOT_KEY))
                .startsWith("stock was a bottleneck: up to 12 requests waited");
    }

    @Test
    void theEvidenceKeepsItsReleasedNames() {
        rush(6, 0.5);
        scene.run(30);
        scene.findings()
                .assertEvidence(
                        HOT_KEY, "keys", "waiting", "blockedClients", "waitSeconds", "holdSeconds", "lostSeconds");
    }

    @Test
    void aQueueBehindHoldsThatWereNeverReleasedIsNoHotKey() {
        scene.run(1);
        scene.clients(3).forEach(client -> client.leasing(8).take("stock"));
        scene.run(0.1);
        scene.clients(8).forEach(client -> client.leasing(8).take("stock"));

        scene.times(30, 1, _ -> scene.findings().assertSeverity(HOT_KEY, null));
    }

    @Test
    @Tag("exhaustive")
    void aSlowHotKeyKeepsItsFindingForHours() {
        scene.clients(6).forEach(client -> client.waiting(3_600).leasing(600).repeat("stock", 70, 0.001));
        scene.run(3_000);
        scene.findings().assertWarnings(HOT_KEY);

        scene.run(5_400);

        scene.findings().assertWarnings(HOT_KEY);
    }
}
