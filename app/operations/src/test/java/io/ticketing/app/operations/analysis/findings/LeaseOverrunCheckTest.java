package io.ticketing.app.operations.analysis.findings;

import static io.ticketing.app.operations.analysis.findings.FindingKind.LEASE_OVERRUN;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.findings.generator.Actor;
import io.ticketing.app.operations.analysis.findings.generator.Scene;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LeaseOverrunCheckTest {
    private final Scene scene = new Scene();
    private final Actor holder = scene.client().leasing(10);

    @ParameterizedTest
    @CsvSource({"7.9,", "8.1, NOTICE", "9.9, NOTICE", "10.2, WARNING"})
    void aLeaseIsTightFromEightyPercentOn(double held, Severity expected) {
        scene.times(3, 12, _ -> holder.hold("ledger", held));
        scene.findings().assertSeverity(LEASE_OVERRUN, expected);
    }

    @Test
    void aSecondHolderMakesItCritical() {
        holder.hold("ledger", 12);
        scene.run(1);
        scene.client().leasing(10).hold("ledger", 5);
        scene.run(15);
        assertThat(scene.findings()
                        .assertSeverity(LEASE_OVERRUN, Severity.CRITICAL)
                        .text(LEASE_OVERRUN))
                .contains("by up to 2 s", "at least 18 s instead of 10 s");
    }

    @ParameterizedTest
    @CsvSource({"119, WARNING", "121,"})
    void theFindingEndsTwoMinutesAfterTheLastOverrun(int quiet, Severity expected) {
        holder.hold("ledger", 12);
        scene.run(12 + quiet);
        scene.findings().assertSeverity(LEASE_OVERRUN, expected);
    }

    @Test
    void theAdviceIgnoresKeysWithAnotherLease() {
        scene.client().hold("order:1", 100);
        scene.run(101);
        holder.hold("order:2", 12);
        scene.run(15);
        assertThat(scene.findings().evidence(LEASE_OVERRUN, "suggestedLeaseSeconds"))
                .isEqualTo(18);
    }

    @Test
    void theAdviceIgnoresKeysWithAnotherLeaseThatWereUsedLongAgo() {
        scene.client().hold("order:1", 100);
        scene.run(500);
        holder.hold("order:2", 12);
        scene.run(15);
        assertThat(scene.findings().evidence(LEASE_OVERRUN, "suggestedLeaseSeconds"))
                .isEqualTo(18);
    }

    @Test
    void theAdviceIgnoresAReleaseThatAnOutageDelayed() {
        holder.hold("ledger", 2);
        scene.run(1);
        scene.restart(50);
        scene.run(80);
        scene.findings().assertSeverity(LEASE_OVERRUN, null);
        holder.hold("ledger", 12);
        scene.run(15);
        assertThat(scene.findings().evidence(LEASE_OVERRUN, "suggestedLeaseSeconds"))
                .isEqualTo(18);
    }

    @Test
    void theEvidenceKeepsItsReleasedNames() {
        holder.hold("ledger", 12);
        scene.run(15);
        scene.findings()
                .assertEvidence(
                        LEASE_OVERRUN,
                        "lateReleases",
                        "overlaps",
                        "longestOverrunSeconds",
                        "releases",
                        "leaseSeconds",
                        "longestHoldSeconds",
                        "suggestedLeaseSeconds");
    }
}
