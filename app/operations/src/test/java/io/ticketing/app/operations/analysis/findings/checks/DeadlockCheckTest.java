package io.ticketing.app.operations.analysis.findings.checks;

import static io.ticketing.app.operations.analysis.findings.FindingKind.DEADLOCK;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.findings.generator.Actor;
import io.ticketing.app.operations.analysis.findings.generator.Scene;
import io.ticketing.app.operations.settings.names.KeyUse;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeadlockCheckTest {
    private final Scene scene = new Scene();

    private void cross(Actor first, Actor second) {
        first.nest("account:1", "account:2");
        scene.run(0.05);
        second.nest("account:2", "account:1");
    }

    @ParameterizedTest
    @CsvSource({"3,", "4, WARNING"})
    void twoClientsMustWaitForEachOtherForThreeAndAHalfSeconds(int seconds, Severity expected) {
        cross(scene.client(), scene.client());
        scene.run(seconds);
        scene.findings().assertSeverity(DEADLOCK, expected).assertOffersIf(expected != null, "account:2");
    }

    @ParameterizedTest
    @CsvSource({"7,", "9, WARNING"})
    void theThreadsOfOneClientGetEightSeconds(int seconds, Severity expected) {
        Actor threads = scene.usuallyHeld("account:1", 0.2);
        cross(threads, threads);
        scene.run(seconds);
        scene.findings().assertSeverity(DEADLOCK, expected).assertOffers();
    }

    @Test
    void threadsBehindForgottenReleasesAreNoDeadlock() {
        Actor first = scene.usuallyHeld("account:1", 0.1);
        Actor second = scene.client();
        first.take("account:1");
        second.take("account:2");
        scene.run(5);
        scene.times(2, 10, _ -> {
            first.hold("account:2", 0.1);
            first.hold("account:3", 0.1);
            second.hold("account:1", 0.1);
            second.hold("account:4", 0.1);
        });
        scene.findings().assertWarnings(FindingKind.HANGING_HOLDER);
    }

    @Test
    void twoLeadersThatStandByForEachOtherAreNoDeadlock() {
        scene.declare("account:*", KeyUse.LEADER);
        cross(scene.client(), scene.client());
        scene.run(60);
        scene.findings().assertCalm();
    }

    @Test
    void theEvidenceKeepsItsReleasedNames() {
        cross(scene.client(), scene.client());
        scene.run(30);
        scene.findings()
                .assertWarnings(DEADLOCK)
                .assertEvidence(
                        DEADLOCK, "clients", "keys", "lastedSeconds", "blockedClients", "waiting", "lostSeconds");
    }

    @Test
    void theHostsOfTheCycleAreNamedAndThoseBehindItAreNot() {
        cross(scene.client(), scene.client());
        scene.run(1);
        scene.queue(1, "account:1");
        scene.run(5);
        assertThat(scene.findings().text(DEADLOCK)).contains("10.0.3.1 and 10.0.3.2 are involved.");
    }

    @ParameterizedTest
    @CsvSource({"0.1, WARNING", "1.5,"})
    void threadsThatAskLongAfterTheUsualHoldAreStalledAndNotNested(double afterSeconds, Severity expected) {
        List<Actor> pods = scene.clients(2);
        scene.times(10, 1, _ -> pods.forEach(pod -> IntStream.range(0, 3).forEach(_ -> pod.hold("mail:9", 0.1))));
        scene.times(2, 0, id -> pods.get(id).take("mail:" + id));
        scene.run(0.05);
        scene.times(2, 0, id -> scene.queue(1, "mail:" + id));
        scene.run(afterSeconds);
        scene.times(2, 0, id -> pods.get(id).take("mail:" + (1 - id)));
        scene.run(15);
        scene.findings().assertSeverity(DEADLOCK, expected);
    }
}
