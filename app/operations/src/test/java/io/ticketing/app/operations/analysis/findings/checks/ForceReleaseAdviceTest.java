package io.ticketing.app.operations.analysis.findings.checks;

import static io.ticketing.app.operations.analysis.findings.FindingKind.DEAD_HOLDER;
import static io.ticketing.app.operations.analysis.findings.FindingKind.HANGING_HOLDER;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.findings.NextStep;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.findings.generator.Actor;
import io.ticketing.app.operations.analysis.findings.generator.Findings;
import io.ticketing.app.operations.analysis.findings.generator.Scene;
import io.ticketing.app.operations.settings.names.KeyUse;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that a force release is offered only where it is safe to follow that advice. */
class ForceReleaseAdviceTest {
    private final Scene scene = new Scene();

    @ParameterizedTest
    @CsvSource({"29, false", "31, true"})
    void aHolderThatMakesNobodyFailGetsThirtySeconds(int held, boolean isOffered) {
        scene.usuallyHeld("ledger", 0.1).take("ledger");
        scene.run(1);
        scene.queue(2, "ledger");
        scene.run(held - 1);
        scene.findings().assertWarnings(HANGING_HOLDER).assertOffersIf(isOffered, "ledger");
    }

    @Test
    void aHolderThatMakesRequestsFailIsOfferedAtOnce() {
        scene.usuallyHeld("ledger", 0.1).take("ledger");
        scene.client().waiting(2).repeat("ledger", 0.1, 1);
        scene.run(11);
        scene.findings().assertOffers("ledger");
    }

    @ParameterizedTest
    @CsvSource({"false", "true"})
    void aLeaderIsOfferedOnlyOnceItIsGone(boolean isGone) {
        scene.declare("primary", KeyUse.LEADER);
        Actor leader = scene.client();
        leader.take("primary");
        scene.clients(3).forEach(standby -> standby.waiting(5).repeat("primary", 500, 1));
        scene.run(60);
        if (isGone) {
            leader.crash();
        }
        scene.run(10);
        scene.findings()
                .assertSeverity(DEAD_HOLDER, isGone ? Severity.WARNING : null)
                .assertOffersIf(isGone, "primary");
    }

    @Test
    void redeliveredMarkersOfAConsumerThatIsGoneStay() {
        Actor consumer = scene.client().trying();
        scene.times(30, 1, id -> consumer.take("payment:" + id));
        consumer.crash();
        Actor successor = scene.client().trying();
        scene.times(60, 1, id -> successor.take("payment:" + id % 8));
        scene.findings().assertCalm();
    }

    @Test
    void markersFromBeforeTheObservationStay() {
        Actor consumer = scene.client().trying();
        IntStream.range(0, 30).forEach(id -> consumer.take("payment:" + id));
        scene.runUnobserved(30);
        consumer.crash();
        Actor successor = scene.client().trying();
        scene.times(60, 1, id -> successor.take("payment:" + id % 8));
        scene.findings().assertOffers();
    }

    @Test
    void aDeadHoldersMutexIsOfferedWithoutItsMarkers() {
        Actor consumer = scene.usuallyHeld("ledger", 0.1);
        consumer.take("ledger");
        scene.times(8, 0.5, id -> consumer.trying().take("payment:" + id));
        consumer.crash();
        scene.queue(2, "ledger");
        scene.run(10);
        assertThat(scene.findings().assertOffers("ledger").only(DEAD_HOLDER).nextStep())
                .isInstanceOfSatisfying(NextStep.Release.class, release -> {
                    assertThat(release.isWholeClient()).isFalse();
                    assertThat(release.probable()).isEmpty();
                });
    }

    @Test
    void aHoldWithinItsUsualTimeIsNotOfferedAlongWithAnOverdueOne() {
        scene.declareHold("export", 300);
        Actor holder = scene.usuallyHeld("ledger", 0.1);
        holder.take("export");
        holder.take("ledger");
        scene.run(1);
        holder.reconnect();
        scene.queue(2, "ledger");
        scene.run(10);
        scene.findings().assertOffers("ledger");
    }

    @Test
    void aKilledWorkersLockIsPreferredToThatOfItsLivingSibling() {
        Actor living = scene.usuallyHeld("order:1", 0.1);
        Actor killed = living.fork();
        living.take("order:2");
        scene.run(1);
        killed.take("order:3");
        scene.run(1);
        killed.crash();
        scene.queue(1, "order:2");
        scene.queue(1, "order:3");
        scene.run(40);
        scene.findings().assertOffers("order:3");
    }

    @Test
    void theLongHoldOfAHangingWorkersSiblingIsOnlyProbable() {
        Actor hanging = scene.usuallyHeld("order:1", 0.1);
        hanging.take("order:2");
        scene.run(5);
        hanging.fork().take("order:3");
        scene.run(1);
        scene.queue(1, "order:2");
        scene.queue(1, "order:3");
        scene.run(40);

        assertThat(scene.findings().assertOffers("order:2").only(HANGING_HOLDER).nextStep())
                .isInstanceOfSatisfying(
                        NextStep.Release.class,
                        release -> assertThat(release.probable())
                                .extracting(state -> state.key().text())
                                .containsExactly("order:3"));
        assertThat(scene.findings().text(HANGING_HOLDER)).contains("forked workers");
    }

    @Test
    void theAdviceAboutSeveralHoldersStaysWhileTheyBecomeReleasableOneByOne() {
        scene.usuallyHeld("order:1", 0.1).take("order:2");
        scene.run(1);
        scene.queue(1, "order:2");
        scene.run(10);
        scene.client().take("order:3");
        scene.run(1);
        scene.queue(1, "order:3");
        scene.run(24);

        Findings findings = scene.findings().assertOffers("order:2");
        assertThat(findings.evidence(HANGING_HOLDER, "keys")).isEqualTo(2);
        assertThat(findings.text(HANGING_HOLDER)).contains("those that are no longer needed");
    }

    @Test
    void aClientThatTheNetworkCutOffTogetherWithAnOverdueHolderKeepsItsLocks() {
        Actor overdue = scene.usuallyHeld("order:1", 0.1);
        Actor working = scene.client();
        Actor waiter = scene.client().waiting(600);
        working.hold("order:1", 0.1);
        scene.run(1);
        overdue.take("order:2");
        working.take("order:3");
        scene.run(3);
        waiter.take("order:2");
        scene.run(1);
        overdue.reconnect();
        working.reconnect();
        waiter.crash();
        scene.run(0.5);
        waiter.fork().waiting(600).take("order:2");
        scene.run(20);

        Findings findings = scene.findings().assertOffers("order:2");
        assertThat(findings.evidence(DEAD_HOLDER, "keys")).isEqualTo(2);
    }
}
