package io.ticketing.app.operations.analysis.findings.checks;

import static io.ticketing.app.operations.analysis.findings.FindingKind.LEASE_OVERRUN;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingFormatter;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.findings.generator.Actor;
import io.ticketing.app.operations.analysis.findings.generator.Scene;
import io.ticketing.app.operations.settings.names.NameTable;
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

    @Test
    void theOnlyHostThatOverrunsIsNamedAndTheAdviceBeginsWithIt() {
        Actor healthy = scene.client().leasing(10);
        scene.times(3, 20, _ -> {
            holder.hold("order:1", 12);
            healthy.hold("order:2", 1);
        });
        assertThat(scene.findings().text(LEASE_OVERRUN))
                .contains("3 of 5 holders", "10.0.3.1 is the only one of 2 hosts", "could have. 10.0.3.1 may freeze")
                .doesNotContain("10.0.3.2");
    }

    @Test
    void theAdviceBeginsWithTheLeaseIfSeveralHostsOverrun() {
        holder.hold("order:1", 12);
        scene.client().leasing(10).hold("order:2", 13);
        scene.client().leasing(10).hold("order:3", 1);
        scene.run(15);
        assertThat(scene.findings().text(LEASE_OVERRUN))
                .contains("10.0.3.1 and 10.0.3.2 did so", "could have. Ask for a lease");
    }

    @Test
    void theFiguresCountFromTheTimeInTheHeading() {
        scene.run(60);
        scene.times(20, 30, _ -> holder.hold("ledger", 12));
        Finding finding = scene.findings().only(LEASE_OVERRUN);
        FindingFormatter formatter =
                new FindingFormatter(NameTable.EMPTY, scene.assess().at());
        assertThat(formatter.summary(finding)).startsWithIgnoringCase(formatter.period(finding) + ", 20 of 20 holders");
    }

    @Test
    void aSingleOverrunNamesItsHostWithoutSuspectingIt() {
        holder.hold("order:1", 12);
        scene.client().leasing(10).hold("order:2", 1);
        scene.run(15);
        assertThat(scene.findings().text(LEASE_OVERRUN)).contains("10.0.3.1 did so", "could have. Ask for a lease");
    }
}
