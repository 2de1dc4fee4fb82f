package io.ticketing.app.operations.analysis.findings.checks;

import static io.ticketing.app.operations.analysis.findings.FindingKind.SLOWDOWN;
import static io.ticketing.app.operations.analysis.findings.FindingKind.SLOW_CLIENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.findings.generator.Actor;
import io.ticketing.app.operations.analysis.findings.generator.Findings;
import io.ticketing.app.operations.analysis.findings.generator.Scene;
import java.util.List;
import org.junit.jupiter.api.Test;

class NewcomersTest {
    private final Scene scene = new Scene();
    private final List<Actor> old = scene.clients(4);

    /** Sends a request every half second. Four in a row are for the same key, so longer holds make them wait. */
    private void work(List<Actor> clients, int seconds, double holdSeconds) {
        scene.times(2 * seconds, 0.5, turn -> clients.get(turn % 4).hold("order:" + turn / 4, holdSeconds));
    }

    private void assertAdvice(String text) {
        assertThat(scene.findings()
                        .assertWarnings(SLOWDOWN)
                        .only(SLOWDOWN)
                        .advice()
                        .name())
                .isEqualTo(text);
    }

    @Test
    void aDeploymentIsNamedAndDatedForAsLongAsItIsSlow() {
        work(old, 60, 0.1);
        // One slow round, as chance brings it.
        work(old, 2, 0.9);
        work(old, 26, 0.1);
        long deployedNanos = scene.assess().at().nowNanos();
        List<Actor> deployed = scene.clients(4);
        work(deployed, 30, 2);

        for (int seconds : new int[] {10, 20, 320}) {
            work(deployed, seconds, 2);
            assertAdvice("slowdown.advice.new");
            Findings findings = scene.findings();
            assertThat(findings.brief(SLOWDOWN).lead().plain()).contains("; all clients were replaced when this began");
            assertThat(findings.only(SLOWDOWN).sinceNanos() - deployedNanos).isBetween(-100_000_000L, 5_000_000_000L);
        }
        work(scene.clients(4), 90, 0.1);
        assertThat(scene.findings().assertCalm().endedKinds()).containsExactly(SLOWDOWN);
    }

    @Test
    void aFastClientThatStaysWasNotReplaced() {
        old.getFirst().repeat("order:0", 0.1, 4);
        work(old, 90, 0.1);
        work(scene.clients(4), 60, 2);

        assertAdvice("slowdown.advice.new");
        assertThat(scene.findings().text(SLOWDOWN)).contains("first appeared").doesNotContain("replaced");
    }

    @Test
    void aRestartDuringASlowdownIsNotItsCause() {
        work(old, 90, 0.1);
        work(old, 40, 2);
        List<Actor> restarted = scene.clients(4);

        for (int round = 0; round < 18; round++) {
            work(restarted, 20, 2);
            assertAdvice("slowdown.advice");
        }
    }

    @Test
    void oneNewClientBesideTheOthersIsASlowClient() {
        old.forEach(client -> client.repeat("invoice", 0.05, 0.5));
        scene.run(90);
        scene.client().repeat("invoice", 3, 0.01);
        scene.run(60);

        scene.findings().assertWarnings(SLOW_CLIENT);
    }
}
