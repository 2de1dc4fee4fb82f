package io.ticketing.app.operations.analysis.findings.checks;

import static io.ticketing.app.operations.analysis.findings.FindingKind.OWN_LOCK;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingFormatter;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.findings.Variant;
import io.ticketing.app.operations.analysis.findings.generator.Actor;
import io.ticketing.app.operations.analysis.findings.generator.Findings;
import io.ticketing.app.operations.analysis.findings.generator.Scene;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.settings.names.ExportedNames;
import io.ticketing.app.operations.settings.names.KeyUse;
import io.ticketing.app.operations.settings.names.NameTable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OwnLockCheckTest {
    private final Scene scene = new Scene();
    private final Actor operator = scene.client();

    @BeforeEach
    void acquireInTheConsole() {
        scene.usuallyHeld("stock", 0.1);
        operator.take("stock");
        scene.run(2);
        scene.adopt(operator);
    }

    @Test
    void waitersBehindTheOperatorGetOneFindingThatOffersNoForceRelease() {
        scene.watch("waiters>10");
        scene.queue(15, "stock");
        scene.run(90);
        Findings findings = scene.findings().assertWarnings(OWN_LOCK).assertOffers();
        assertThat(findings.text(OWN_LOCK)).startsWith("You hold stock, and 15 are waiting.");
    }

    @Test
    void aLockThatNobodyWantsIsNoFindingEvenIfItsConnectionCloses() {
        scene.run(10);
        operator.crash();
        scene.run(30);
        scene.findings().assertSeverity(OWN_LOCK, null).assertSeverity(FindingKind.DEAD_HOLDER, null);
    }

    @ParameterizedTest
    @CsvSource({"false, HANGING_HOLDER", "true, DEAD_HOLDER"})
    void aColleaguesLockIsAsSevereAsAnyButOffersNoForceRelease(boolean hasClosed, FindingKind kind) {
        scene.usuallyHeld("ledger", 0.1);
        Actor colleague = scene.person();
        colleague.take("ledger");
        scene.run(5);
        if (hasClosed) {
            colleague.crash();
        }
        scene.queue(3, "ledger");
        scene.run(40);

        Findings findings = scene.findings().assertWarnings(kind).assertOffers();

        assertThat(findings.only(kind).is(Variant.BY_HAND)).isTrue();
        assertThat(findings.text(kind)).contains("marked as taken by hand");
    }

    @Test
    void anotherProgramOnTheSameHostStillHangs() {
        scene.usuallyHeld("ledger", 0.1);
        operator.fork().take("ledger");
        scene.run(1);
        scene.queue(3, "ledger");
        scene.run(30);
        scene.findings().assertWarnings(FindingKind.HANGING_HOLDER).assertOffers("ledger");
    }

    @Test
    void theReleaseLeavesNoOtherFindingBehind() {
        scene.clients(5).forEach(client -> client.repeat("stock", 0.1, 2));
        scene.run(30);
        scene.confirmRelease(operator);
        scene.findings().assertWarnings(OWN_LOCK);
        operator.release();
        scene.run(30);
        assertThat(scene.findings().assertCalm().endedKinds()).containsExactly(OWN_LOCK);
        assertThat(scene.findings().text(OWN_LOCK)).startsWith("You held stock");
    }

    @Test
    void anExportDoesNotAddressItsReaderAsTheHolder() {
        scene.queue(2, "stock");
        scene.run(30);
        Finding finding = scene.findings().only(OWN_LOCK);
        FindingFormatter exported = new FindingFormatter(new ExportedNames(NameTable.EMPTY), new ClockMapping(0, 0));
        assertThat(exported.summary(finding)).startsWith("The operator holds stock, and 2 are waiting.");
        assertThat(exported.title(finding) + exported.advice(finding)).doesNotContainIgnoringCase("you");
    }

    @Test
    void theHarmOfALongHoldIsNotReportedAsUnexplained() {
        operator.release();
        scene.clients(12).forEach(client -> client.repeat("cart", 0.05, 2));
        scene.run(400);
        operator.take("cart");
        scene.run(2);
        scene.adopt(operator);
        scene.run(150);
        scene.findings().assertWarnings(OWN_LOCK);
        scene.confirmRelease(operator);
        operator.release();
        scene.run(60);
        assertThat(scene.findings().assertCalm().endedKinds()).containsExactly(OWN_LOCK);
    }

    @Test
    void attemptsThatFailedBehindTheOperatorAreNoStarvationOnceTheLeaseHasEnded() {
        operator.release();
        scene.run(1);
        operator.leasing(40).take("stock");
        scene.run(2);
        scene.adopt(operator);
        scene.clients(12).forEach(client -> client.waiting(5).repeat("stock", 0.4, 3));
        scene.run(30);
        scene.clients(8).forEach(client -> client.hold("stock", 0.5));

        scene.times(20, 1, _ -> scene.findings().assertSeverity(FindingKind.STARVATION, null));
    }

    @Test
    void aKeyKeepsItsUseWhileTheOperatorHoldsItWithAnUnusualLease() {
        operator.release();
        scene.run(1);
        operator.leasing(40).take("stock");
        scene.run(2);
        assertThat(scene.profileOf("stock").use()).isEmpty();

        scene.adopt(operator);
        scene.run(2);
        assertThat(scene.profileOf("stock").use()).contains(KeyUse.MUTEX);
    }

    @Test
    void keepingAKeyThatNobodyElseWantsIsNoFinding() {
        scene.run(10);
        scene.keep(operator);
        scene.run(10);

        assertThat(scene.assess().diagnosis().activeAndEnded()).isEmpty();
    }

    @Test
    void keepingAKeyThatOthersPollDoesNotEndItsFinding() {
        scene.client().trying().repeat("stock", 0.1, 4);
        scene.run(10);
        scene.keep(operator);

        scene.times(
                20,
                1,
                _ -> assertThat(scene.assess().diagnosis().activeAndEnded())
                        .singleElement()
                        .matches(finding -> finding.kind() == OWN_LOCK && finding.isActive())
                        .matches(finding -> finding.earlier().isEmpty()));
    }

    @Test
    void aLockIsNotYoursAfterItsLeaseEvenIfTheServerCannotSaySo() {
        scene.queue(1, "stock");
        scene.run(5);
        scene.setReachable(false);
        scene.run(580);
        scene.findings().assertSeverity(OWN_LOCK, Severity.WARNING);
        scene.run(20);

        scene.findings().assertSeverity(OWN_LOCK, null);
    }
}
