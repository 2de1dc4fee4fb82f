package io.ticketing.app.operations.analysis.findings.checks;

import static io.ticketing.app.operations.analysis.findings.FindingKind.DEADLOCK;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.findings.generator.Actor;
import io.ticketing.app.operations.analysis.findings.generator.Scene;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShortDeadlocksCheckTest {
    private final Scene scene = new Scene();
    private final Actor first = scene.client().waiting(2);
    private final Actor second = scene.client();

    private void deadlock(int times, int everySeconds) {
        scene.times(times, everySeconds, _ -> {
            first.nest("account:1", "account:2");
            second.nest("account:2", "account:1");
        });
    }

    @ParameterizedTest
    @CsvSource({"2,", "3, WARNING"})
    void theThirdCycleThatEndsWithATimeOutIsAWarning(int times, Severity expected) {
        deadlock(times, 5);
        scene.findings().assertSeverity(DEADLOCK, expected).assertOffers();
    }

    @ParameterizedTest
    @CsvSource({"26, WARNING", "31,"})
    void theFindingEndsHalfAMinuteAfterTheLastCycle(int pause, Severity expected) {
        deadlock(4, 5);
        scene.run(pause);
        scene.findings().assertSeverity(DEADLOCK, expected);
    }

    @Test
    void manyCyclesAreOneFindingWithACount() {
        deadlock(24, 4);
        assertThat(scene.findings().assertWarnings(DEADLOCK).text(DEADLOCK)).startsWith("24 times");
    }

    @Test
    @Tag("exhaustive")
    void theCountOfAnEndedFindingCoversAllOfItsTime() {
        deadlock(60, 10);
        scene.run(60);
        assertThat(scene.findings().assertCalm().evidence(DEADLOCK, "deadlocks"))
                .isEqualTo(60);
    }

    @Test
    void theEvidenceHasTheReleasedNamesOfADeadlock() {
        first.waiting(5);
        deadlock(4, 8);
        scene.findings()
                .assertEvidence(
                        DEADLOCK, "clients", "keys", "lastedSeconds", "blockedClients", "waiting", "lostSeconds");
    }

    @Test
    void theHostsAreNamed() {
        deadlock(3, 5);
        assertThat(scene.findings().text(DEADLOCK)).contains("10.0.3.1", "10.0.3.2", "were involved.");
    }

    @Test
    void theHostThatIsInEveryCycleIsSingledOut() {
        scene.times(4, 5, _ -> {
            first.nest("account:1", "account:2");
            scene.client().nest("account:2", "account:1");
        });
        assertThat(scene.findings().text(DEADLOCK))
                .contains("10.0.3.1 was the only host that was involved in each of the last 4.");
    }
}
