package io.ticketing.app.operations.analysis.findings.checks;

import static io.ticketing.app.operations.analysis.findings.FindingKind.RESTART;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.findings.generator.Actor;
import io.ticketing.app.operations.analysis.findings.generator.Scene;
import io.ticketing.app.operations.analysis.incidents.Incident;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GraceCheckTest {
    private final Scene scene = new Scene();

    @ParameterizedTest
    @ValueSource(ints = {0, 2, 90})
    void theWaitIsTheOnlyFindingAndWakesNobody(int waitSeconds) {
        scene.watch("wait>5s");
        scene.watch("timeout-rate>2.5/s");
        scene.clients(3)
                .forEach(client -> client.leasing(20).waiting(waitSeconds).repeat("stock", 0.05, 1));
        scene.run(240);
        scene.crash(3, 60);
        scene.run(8);

        scene.times(10, 5, _ -> {
            scene.findings().assertWarnings(RESTART).assertOffers();
            assertThat(scene.incidents()).isEmpty();
        });
        assertThat(scene.findings().text(RESTART)).contains("grants nothing for another", "Wait.");

        scene.times(12, 10, _ -> assertThat(scene.incidents()).isEmpty());
        assertThat(scene.findings().assertCalm().endedKinds()).containsExactly(RESTART);
        assertThat(scene.findings().text(RESTART)).contains("granted nothing until");
    }

    @Test
    void aReaderThatArrivesLaterLearnsTheRemainingTime() {
        scene.crash(1, 60);
        scene.runUnobserved(20);
        scene.queue(5, "stock");
        scene.run(11);

        assertThat(scene.findings().assertWarnings(RESTART).evidence(RESTART, "waitLeftSeconds"))
                .isBetween(29.0, 31.0);
    }

    @Test
    void aLockWhoseReleaseWasForgottenIsNobodysFault() {
        Actor holder = scene.usuallyHeld("stock", 0.1).leasing(50);
        holder.take("stock");
        scene.run(0.05);
        scene.crash(1, 50);
        scene.run(3);
        scene.queue(5, "stock");

        scene.times(9, 5, _ -> scene.findings().assertWarnings(RESTART).assertOffers());
        scene.run(60);
        assertThat(scene.findings().assertCalm().endedKinds()).containsExactly(RESTART);
    }

    @Test
    void aHolderThatHangsBeyondTheWaitIsStillFound() {
        scene.usuallyHeld("stock", 0.1).leasing(600).take("stock");
        scene.queue(3, "stock");
        scene.run(10);
        scene.crash(1, 30);
        scene.run(120);

        scene.findings().assertWarnings(FindingKind.HANGING_HOLDER);
    }

    @Test
    void aServerThatKeepsCrashingBeforeItsWaitIsOverPages() {
        scene.run(10);
        scene.times(3, 40, _ -> scene.crash(3, 60));
        assertThat(scene.incidents()).isEmpty();

        scene.times(2, 40, _ -> scene.crash(3, 60));
        assertThat(scene.findings().text(RESTART)).contains("keeps starting again");
        assertThat(scene.incidents()).singleElement().matches(Incident::isCritical);
    }

    @Test
    void aServerThatCrashesSoonAfterEachWaitPagesOnce() {
        scene.run(10);
        scene.times(2, 68, _ -> scene.crash(3, 60));
        scene.crash(3, 60);
        scene.run(50);

        assertThat(scene.incidents()).anyMatch(Incident::isCritical);

        long number = critical().getFirst().number();
        scene.times(40, 5, step -> {
            assertThat(critical()).extracting(Finding::number).containsExactly(number);
            if (step % 16 == 5) {
                scene.crash(3, 60);
            }
        });
        scene.run(130);
        assertThat(critical()).isEmpty();
    }

    private List<Finding> critical() {
        return scene.assess().diagnosis().active().stream()
                .filter(finding -> finding.severity() == Severity.CRITICAL)
                .toList();
    }

    @Test
    void waitsWithMinutesOfServiceBetweenThemDoNotAddUp() {
        scene.run(10);
        scene.times(4, 180, _ -> scene.crash(3, 60));

        assertThat(scene.incidents()).isEmpty();
    }
}
