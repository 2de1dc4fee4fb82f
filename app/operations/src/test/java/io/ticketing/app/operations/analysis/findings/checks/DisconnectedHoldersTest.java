package io.ticketing.app.operations.analysis.findings.checks;

import static io.ticketing.app.operations.analysis.findings.FindingKind.DEAD_HOLDER;

import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.findings.generator.Actor;
import io.ticketing.app.operations.analysis.findings.generator.Scene;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests when {@link DeadHolderCheck} takes a closed connection for a dead holder. */
class DisconnectedHoldersTest {
    private final Scene scene = new Scene();

    private Actor holder(double usualSeconds) {
        Actor holder = scene.usuallyHeld("ledger", usualSeconds);
        holder.take("ledger");
        scene.run(1);
        return holder;
    }

    @ParameterizedTest
    @CsvSource({"2,", "4, WARNING"})
    void aHolderGetsThreeSecondsToComeBack(int gone, Severity expected) {
        holder(0.1).crash();
        scene.queue(2, "ledger");
        scene.run(gone);
        scene.findings().assertSeverity(DEAD_HOLDER, expected).assertOffersIf(expected != null, "ledger");
    }

    @Test
    void aKeyThatNobodyWantsIsOnlyANotice() {
        holder(0.1).crash();
        scene.run(60);
        scene.findings().assertSeverity(DEAD_HOLDER, Severity.NOTICE).assertCalm();
    }

    @ParameterizedTest
    @CsvSource({"19, NOTICE", "21, WARNING"})
    void aHolderMayBeAtWorkForTwiceItsUsualTime(int held, Severity expected) {
        holder(10).reconnect();
        scene.queue(2, "ledger");
        scene.run(held - 1);
        scene.findings().assertSeverity(DEAD_HOLDER, expected).assertOffersIf(expected == Severity.WARNING, "ledger");
    }

    @ParameterizedTest
    @CsvSource({"2, NOTICE", "5, WARNING"})
    void aWaiterThatLosesItsConnectionAtTheSameTimeShowsThatAProxyCutBoth(int apart, Severity expected) {
        Actor holder = scene.client();
        Actor waiter = scene.client();
        holder.take("ledger");
        scene.run(1);
        waiter.take("ledger");
        scene.run(10);
        waiter.reconnect();
        waiter.take("ledger");
        scene.run(apart);
        holder.reconnect();
        scene.run(10);
        scene.findings().assertSeverity(DEAD_HOLDER, expected);
    }

    @Test
    void aHolderThatSendsRequestsAgainIsNotDead() {
        Actor holder = holder(0.1);
        holder.reconnect();
        holder.repeat("stock", 0.1, 1);
        scene.queue(2, "ledger");
        scene.run(8);
        scene.findings().assertSeverity(DEAD_HOLDER, null);
    }

    @ParameterizedTest
    @CsvSource({"1,", "3, NOTICE"})
    void aCommandThatExitsWithItsOnlyGrantIsNotDead(int connected, Severity expected) {
        Actor command = scene.client();
        command.take("ledger");
        scene.run(connected);
        command.crash();
        scene.run(10);
        scene.findings().assertSeverity(DEAD_HOLDER, expected);
    }

    @Test
    void theEvidenceKeepsItsReleasedNames() {
        holder(0.1).crash();
        scene.queue(2, "ledger");
        scene.run(10);
        scene.findings()
                .assertEvidence(DEAD_HOLDER, "keys", "leaseLeftSeconds", "blockedClients", "waiting", "lostSeconds");
    }
}
