package io.ticketing.app.operations.analysis.findings;

import static io.ticketing.app.operations.analysis.findings.FindingKind.CAPACITY;
import static io.ticketing.app.operations.analysis.findings.FindingKind.HANGING_HOLDER;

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
}
