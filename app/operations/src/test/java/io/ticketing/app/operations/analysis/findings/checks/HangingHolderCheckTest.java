package io.ticketing.app.operations.analysis.findings.checks;

import static io.ticketing.app.operations.analysis.findings.FindingKind.HANGING_HOLDER;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.findings.generator.Actor;
import io.ticketing.app.operations.analysis.findings.generator.Scene;
import io.ticketing.app.operations.settings.names.KeyUse;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HangingHolderCheckTest {
    private final Scene scene = new Scene();

    private void hang(Actor holder) {
        holder.take("ledger");
        scene.run(1);
    }

    @ParameterizedTest
    @CsvSource({"0.1, 9,", "0.1, 11, NOTICE", "0.1, 19, NOTICE", "0.1, 21, WARNING", "10, 29,", "10, 31, WARNING"})
    void aHoldThatMakesNobodyFailHangsAfterTwentySecondsAndThreeTimesItsUsualTime(
            double usual, int held, Severity expected) {
        hang(scene.usuallyHeld("ledger", usual));
        scene.queue(2, "ledger");
        scene.run(held - 1);
        scene.findings().assertSeverity(HANGING_HOLDER, expected);
    }

    @ParameterizedTest
    @CsvSource({"2,", "4, WARNING"})
    void theKeyMustBeWantedForThreeSeconds(int wanted, Severity expected) {
        hang(scene.usuallyHeld("ledger", 0.1));
        scene.run(60);
        scene.queue(1, "ledger");
        scene.run(wanted);
        scene.findings().assertSeverity(HANGING_HOLDER, expected);
    }

    @ParameterizedTest
    @CsvSource({"19,", "21, NOTICE", "300, NOTICE"})
    void aFirstLongHoldWithPatientWaitersIsOnlyANotice(int wanted, Severity expected) {
        hang(scene.client());
        scene.queue(3, "ledger");
        scene.run(wanted);
        scene.findings().assertSeverity(HANGING_HOLDER, expected).assertCalm();
    }

    @ParameterizedTest
    @CsvSource({"1, true, NOTICE", "2, true, WARNING", "1, false, NOTICE", "2, false, NOTICE"})
    void aFirstLongHoldIsAWarningOnceRequestsTimeOutThatNoStandbyWouldSend(
            int timeouts, boolean isOneClient, Severity expected) {
        hang(scene.client());
        scene.queue(1, "ledger");
        Actor threads = scene.client().waiting(5);
        scene.times(timeouts, 1, _ -> (isOneClient ? threads : scene.client().waiting(5)).take("ledger"));
        scene.run(40);
        scene.findings().assertSeverity(HANGING_HOLDER, expected).assertOffers();
    }

    @ParameterizedTest
    @CsvSource({"true, 5, NOTICE", "false, 5, WARNING", "false, 30, NOTICE"})
    void clientsThatKeepAskingAreStandbysUnlessTheyMayHaveBeenServedBefore(
            boolean isGrantSeen, int wait, Severity expected) {
        scene.client().take("primary");
        if (isGrantSeen) {
            scene.run(1);
        } else {
            scene.runUnobserved(1);
            scene.restart(1);
            scene.runUnobserved(5);
        }
        scene.clients(3).forEach(standby -> standby.waiting(wait).repeat("primary", 500, 1));
        scene.run(120);
        scene.findings().assertSeverity(HANGING_HOLDER, expected).assertSeverity(FindingKind.DEGRADED, null);
    }

    @Test
    void forgottenSlotsOfASemaphoreAreOneFindingThatOffersThemAll() {
        List<Actor> workers = scene.clients(3);
        scene.times(60, 0.5, round -> workers.get(round % 3).trying().hold("slot:" + round % 2, 0.4));
        workers.forEach(worker -> worker.repeat("other", 0.1, 3));
        scene.times(2, 15, slot -> {
            workers.get(slot).take("slot:" + slot);
            workers.getLast().repeat("slot:" + slot, 0.4, 0.5);
        });
        scene.run(30);
        scene.findings().assertWarnings(HANGING_HOLDER).assertOffers("slot:0", "slot:1");
    }

    @ParameterizedTest
    @CsvSource({"24, NOTICE", "25, WARNING"})
    void aFirstLongHoldIsAWarningIfItsQueueIsACrowd(int waiters, Severity expected) {
        hang(scene.client());
        scene.queue(waiters, "ledger");
        scene.run(25);
        scene.findings().assertSeverity(HANGING_HOLDER, expected);
    }

    @ParameterizedTest
    @CsvSource({"59,", "61, WARNING"})
    void aDeclaredHoldOverrulesTheUsualOne(int held, Severity expected) {
        scene.declareHold("ledger", 60);
        hang(scene.usuallyHeld("ledger", 0.1));
        scene.queue(2, "ledger");
        scene.run(held - 1);
        scene.findings().assertSeverity(HANGING_HOLDER, expected);
    }

    @ParameterizedTest
    @CsvSource({"MUTEX, WARNING", "JOB, NOTICE", "LEADER,", "MARKER,"})
    void aDeclaredUseDecidesAboutAFirstLongHold(KeyUse use, Severity expected) {
        scene.declare("ledger", use);
        hang(scene.client());
        scene.queue(2, "ledger");
        scene.run(30);
        scene.findings().assertSeverity(HANGING_HOLDER, expected);
    }

    @ParameterizedTest
    @CsvSource({"600, WARNING", "3600, NOTICE"})
    void aKeyIsNotJudgedByKeysWithAnotherLease(int lease, Severity expected) {
        scene.usuallyHeld("order:1", 0.1).leasing(lease).take("order:2");
        scene.run(1);
        scene.queue(2, "order:2");
        scene.run(30);
        scene.findings().assertSeverity(HANGING_HOLDER, expected);
    }

    @ParameterizedTest
    @CsvSource({"job:1, WARNING", "job:2,"})
    void aJobIsJudgedByItsOwnRuns(String key, Severity expected) {
        Actor winner = scene.client().trying();
        scene.times(4, 60, _ -> {
            winner.hold("job:1", 1);
            winner.hold("job:2", 40);
        });
        winner.take(key);
        scene.client().trying().repeat(key, 1, 10);
        scene.run(45);
        scene.findings().assertSeverity(HANGING_HOLDER, expected);
    }

    @Test
    void aHangRanksAboveALeaderWhoseStandbysHaveWaitedLonger() {
        scene.clients(4).forEach(client -> client.take("primary"));
        scene.run(200);
        hang(scene.usuallyHeld("ledger", 0.1));
        scene.queue(1, "ledger");
        scene.run(40);
        scene.findings().assertWarnings(HANGING_HOLDER).assertOffers("ledger");
        assertThat(scene.assess().diagnosis().active().getFirst().subject()).isEqualTo("ledger");
    }

    @Test
    void theEvidenceKeepsItsReleasedNames() {
        hang(scene.usuallyHeld("ledger", 0.1));
        scene.queue(2, "ledger");
        scene.run(15);
        scene.findings()
                .assertEvidence(
                        HANGING_HOLDER,
                        "keys",
                        "heldSeconds",
                        "leaseLeftSeconds",
                        "usualHoldSeconds",
                        "blockedClients",
                        "waiting",
                        "lostSeconds");
    }

    @Test
    void aHangThatWasAWarningDoesNotExcuseTheNextOne() {
        Actor holder = scene.usuallyHeld("ledger", 0.1);
        hang(holder);
        scene.queue(4, "ledger");
        scene.run(120);
        scene.findings().assertWarnings(HANGING_HOLDER);
        holder.release();
        scene.run(60);

        hang(holder);
        scene.queue(8, "ledger");
        scene.run(150);
        scene.findings().assertWarnings(HANGING_HOLDER);
    }
}
