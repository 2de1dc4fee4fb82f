package io.ticketing.app.operations.analysis.findings.checks;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.Variant;
import io.ticketing.app.operations.analysis.findings.generator.Actor;
import io.ticketing.app.operations.analysis.findings.generator.Scene;
import io.ticketing.app.operations.analysis.ledger.Item;
import io.ticketing.app.operations.analysis.statistics.pattern.PatternSummary;
import io.ticketing.app.operations.columns.Figure;
import io.ticketing.app.operations.settings.names.KeyUse;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a person's locks as a colleague's console, a monitor or a recording sees them. */
class LocksByHandTest {
    private final Scene scene = new Scene();
    private final Actor person = scene.person();

    @ParameterizedTest
    @CsvSource({"60, 55", "60, 62", "60, 80", "900, 99"})
    void theLeaseOfAnApplicationIsJudgedByItsOwnHolds(int lease, int held) {
        Actor application = scene.client().leasing(60);
        scene.times(25, 1, _ -> application.hold("schema", 0.1));
        PatternSummary before = scene.pattern("schema");
        person.leasing(lease).hold("schema", held);
        scene.run(held + 10);

        assertThat(scene.assess().diagnosis().activeAndEnded())
                .noneMatch(finding -> finding.kind() == FindingKind.LEASE_OVERRUN);
        assertThat(scene.pattern("schema"))
                .usingRecursiveComparison()
                .comparingOnlyFields("fit", "suggestedLeaseSeconds", "profile")
                .isEqualTo(before);
    }

    @Test
    void theFiguresThatUsersReadCountAPersonsLocks() {
        Actor application = scene.client().leasing(60);
        scene.times(25, 1, _ -> application.hold("schema", 0.1));
        person.leasing(900).hold("schema", 20);
        scene.run(21);
        person.leasing(5).take("schema");
        scene.run(15);

        PatternSummary summary = scene.pattern("schema");
        assertThat(summary.grants()).isEqualTo(27);
        assertThat(summary.releases()).isEqualTo(26);
        assertThat(summary.expiries()).isOne();
        assertThat(Duration.ofNanos(summary.longestHold()).toSeconds()).isBetween(19L, 20L);
        assertThat(Duration.ofNanos(summary.shortestLease())).hasSeconds(5);
        assertThat(Duration.ofNanos(summary.longestLease())).hasSeconds(900);
        assertThat(Figure.EXPIRIES.text(summary.balance().recent())).isEqualTo("1");
        assertThat(scene.patternTotals())
                .singleElement()
                .satisfies(
                        totals -> assertThat(totals.sums().get(Item.RELEASES)).isEqualTo(26));
    }

    @Test
    void aPersonWhoOnlyTriesAKeyDoesNotMakeItAJob() {
        scene.times(5, 2, _ -> person.trying().hold("vacuum", 1));

        assertThat(scene.profileOf("vacuum").use()).isEmpty();
        assertThat(scene.profileOf("vacuum").typicalHold()).isEmpty();
    }

    @Test
    void thoseWhoWaitForAMaintenanceAreNoStandbysOfALeader() {
        person.leasing(60).take("ledger");
        scene.run(1);
        scene.queue(2, "ledger");
        scene.run(55);

        assertThat(scene.profileOf("ledger").is(KeyUse.LEADER)).isFalse();
        assertThat(scene.findings().only(FindingKind.HANGING_HOLDER).is(Variant.BY_HAND))
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 5, 600})
    void aLockThatBlocksAnApplicationIsBlamedWhateverItsLease(int waitSeconds) {
        List<Actor> application = scene.clients(3);
        application.forEach(client -> client.leasing(30).waiting(waitSeconds).repeat("stock", 0.05, 1));
        scene.run(60);
        person.leasing(3_600).take("stock");
        scene.run(40);

        Finding finding = scene.findings()
                .assertWarnings(FindingKind.HANGING_HOLDER)
                .assertOffers()
                .only(FindingKind.HANGING_HOLDER);
        assertThat(finding.is(Variant.BY_HAND)).isTrue();
        assertThat(finding.clients()).extracting(client -> client.host()).containsExactly("10.0.2.1");
    }

    @Test
    void leasesThatAPersonLetsRunOutAreNoFaultOfTheApplication() {
        scene.clients(3).forEach(client -> client.leasing(30).repeat("stock", 0.05, 1));
        scene.run(60);
        scene.times(5, 40, _ -> person.leasing(20).take("stock"));

        assertThat(scene.assess().diagnosis().activeAndEnded())
                .isNotEmpty()
                .allMatch(finding -> finding.is(Variant.BY_HAND));
    }
}
