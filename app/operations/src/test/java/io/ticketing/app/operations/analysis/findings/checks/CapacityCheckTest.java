package io.ticketing.app.operations.analysis.findings.checks;

import static io.ticketing.app.operations.analysis.findings.FindingKind.CAPACITY;
import static io.ticketing.app.operations.analysis.findings.FindingKind.HANGING_HOLDER;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.findings.generator.Actor;
import io.ticketing.app.operations.analysis.findings.generator.Scene;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CapacityCheckTest {
    private final Scene scene = Scene.withLimits(100, 20);

    private void fill(int keys) {
        Actor client = scene.client();
        scene.times(keys, 0.02, id -> client.take("order:" + id));
        scene.run(3);
    }

    @ParameterizedTest
    @CsvSource({"89,", "90, WARNING"})
    void ninetyPercentOfTheKeysAreNearTheLimit(int keys, Severity expected) {
        fill(keys);
        scene.findings().assertSeverity(CAPACITY, expected);
    }

    @ParameterizedTest
    @CsvSource({"17,", "18, WARNING"})
    void ninetyPercentOfAQueueAreNearTheLimit(int waiters, Severity expected) {
        fill(1);
        scene.queue(waiters, "order:0");
        scene.run(3);
        scene.findings().assertSeverity(CAPACITY, expected);
    }

    @Test
    void aQueueThatAHangFillsIsNoSecondFinding() {
        scene.usuallyHeld("ledger", 0.1).take("ledger");
        scene.run(1);
        scene.queue(21, "ledger");
        scene.run(20);
        scene.findings().assertWarnings(HANGING_HOLDER);
    }

    @ParameterizedTest
    @CsvSource({"100, used", "101, refused", "101, refusedPerSecond"})
    void theEvidenceKeepsItsReleasedNames(int keys, String name) {
        fill(keys);
        scene.findings().assertEvidence(CAPACITY, "limit", name);
    }

    @ParameterizedTest
    @CsvSource({"90", "101"})
    void theHostThatHoldsMostKeysIsNamed(int keys) {
        fill(keys);
        assertThat(scene.findings().text(CAPACITY))
                .contains("10.0.3.1 holds " + Math.min(keys, 100) + " of the keys.", "Find out why 10.0.3.1 needs");
    }

    @ParameterizedTest
    @CsvSource({"9, Find out where the demand", "10, 10.0.3.2 has 10 of the waiters."})
    void aHostIsNamedOnlyIfItHasMostOfAQueue(int own, String expected) {
        fill(1);
        Actor eager = scene.client();
        scene.times(own, 0.01, _ -> eager.hold("order:0", 0.1));
        scene.queue(18 - own, "order:0");
        scene.run(3);
        assertThat(scene.findings().text(CAPACITY)).contains(expected);
    }
}
