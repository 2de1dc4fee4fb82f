package io.ticketing.app.operations.analysis.findings.checks;

import static io.ticketing.app.operations.analysis.findings.FindingKind.DEADLOCK;
import static io.ticketing.app.operations.analysis.findings.FindingKind.DEAD_HOLDER;
import static io.ticketing.app.operations.analysis.findings.FindingKind.HANGING_HOLDER;
import static io.ticketing.app.operations.analysis.findings.FindingKind.SLOWDOWN;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.generator.Actor;
import io.ticketing.app.operations.analysis.findings.generator.Scene;
import io.ticketing.app.operations.settings.names.KeyUse;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Some applications use their keys in a way that resembles another use. */
class LookAlikesTest {
    private final Scene scene = new Scene();
    private final List<Actor> clients = scene.clients(3);

    @Test
    void markersThatAreTakenWithAWaitAreNeverOffered() {
        scene.times(40, 0.5, id -> clients.get(id % 3).waiting(1).take("hook:" + id));
        clients.getFirst().crash();
        scene.times(20, 2, _ -> clients.getLast().take("hook:0"));
        scene.findings().assertOffers().assertSeverity(DEAD_HOLDER, null).assertSeverity(HANGING_HOLDER, null);
    }

    @Test
    void redeliveriesThatWaitForMarkersAreNoDeadlockAndBringNoOffer() {
        scene.times(60, 0.5, id -> clients.get(id % 3).waiting(10).take("hook:" + id));
        scene.times(40, 1, id -> clients.get(id % 2).take("hook:" + id));
        clients.getLast().crash();
        scene.run(5);
        assertThat(scene.findings()
                        .assertOffers()
                        .assertSeverity(DEADLOCK, null)
                        .endedKinds())
                .doesNotContain(DEADLOCK);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aBatchThatLooksLikeMarkersIsReportedAfterAMinuteOfWaiting(boolean hasCrashed) {
        scene.times(40, 0.5, id -> clients.getFirst().take("row:" + id));
        if (hasCrashed) {
            clients.getFirst().crash();
        }
        scene.queue(hasCrashed ? 2 : 30, "row:0");
        scene.run(57);
        scene.findings().assertCalm();
        scene.run(10);
        scene.findings()
                .assertWarnings(hasCrashed ? DEAD_HOLDER : HANGING_HOLDER)
                .assertOffers();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPolledHoldAfterShortOnesIsOfferedOnlyIfItsHolderIsIdle(boolean isBusy) {
        Actor holder = clients.getFirst().trying();
        scene.times(10, 2, _ -> holder.hold("boss", 1));
        holder.take("boss");
        clients.getLast().trying().repeat("boss", 1, 2);
        if (isBusy) {
            holder.repeat("task", 0.1, 1);
        }
        scene.run(60);
        scene.findings().assertWarnings(HANGING_HOLDER).assertOffersIf(!isBusy, "boss");
    }

    @Test
    void leadersOfShardsThatStandByForEachOtherAreNoDeadlock() {
        scene.times(6, 0.1, shard -> clients.get(shard % 3).take("shard:" + shard));
        scene.times(12, 0.1, id -> clients.get((id + 1 + id / 6) % 3).take("shard:" + id % 6));
        scene.run(60);
        scene.findings().assertCalm();
    }

    @Test
    void theDeathOfALeaderOfShardsIsNoDeadlock() {
        scene.times(4, 0.1, shard -> clients.get(shard % 2).take("shard:" + shard));
        scene.times(4, 0.1, shard -> clients.get((shard + 1) % 2).take("shard:" + shard));
        scene.run(100);
        clients.getFirst().crash();
        scene.run(20);
        assertThat(scene.findings().assertWarnings(DEAD_HOLDER).endedKinds()).doesNotContain(DEADLOCK);
    }

    @Test
    void threadsThatQueueBehindTheirOwnDeadlockAreNoStandbys() {
        scene.run(1);
        scene.times(2, 2, _ -> {
            clients.getFirst().nest("left", "right");
            clients.getLast().nest("right", "left");
        });
        scene.run(30);
        scene.findings().assertWarnings(DEADLOCK);
    }

    @Test
    void aDeadLeaderIsChargedOnlySinceItsDeath() {
        clients.getFirst().take("boss");
        scene.run(1);
        scene.queue(2, "boss");
        scene.run(200);
        clients.getFirst().crash();
        scene.run(20);
        assertThat(scene.findings().evidence(DEAD_HOLDER, "lostSeconds")).isBetween(38.0, 44.0);
        assertThat(scene.findings().endedKinds()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1, false", "5, true"})
    void aHolderThatLeavesANodeJustAsItStepsDownIsNotDead(double secondsBefore, boolean isDead) {
        Scene cluster = Scene.ofCluster();
        Actor holder = cluster.usuallyHeld("ledger", 0.1);
        holder.take("ledger");
        cluster.run(10);
        holder.reconnect();
        cluster.run(secondsBefore);
        cluster.failOver(0.1);
        cluster.run(1);
        cluster.queue(5, "ledger");
        cluster.run(40);
        cluster.findings().assertWarnings(isDead ? DEAD_HOLDER : HANGING_HOLDER);
    }

    @Test
    void aLeaderThatDiesRightAfterItsElectionIsNoCommand() {
        clients.getFirst().leasing(100).hold("boss", 90);
        scene.run(2);
        scene.times(2, 1, id -> clients.get(id + 1).leasing(100).take("boss"));
        scene.run(87);
        clients.get(1).crash();
        scene.run(20);
        scene.findings().assertWarnings(DEAD_HOLDER);
    }

    @Test
    void aDeadlockThatLastsForMostOfItsLeaseIsNoTerm() {
        clients.getFirst().leasing(60).nest("left", "right");
        clients.getLast().leasing(60).nest("right", "left");
        scene.run(57);
        scene.findings().assertWarnings(FindingKind.DEADLOCK);
    }

    @Test
    void rareTriesAreHarmedBySlowHoldsToo() {
        scene.times(100, 2, id -> clients.get(id % 3).trying().hold("wallet:" + id % 4, 0.1));
        scene.times(100, 2, id -> clients.get(id % 3).hold("wallet:" + id % 4, 20));
        scene.findings().assertWarnings(SLOWDOWN);
    }

    @Test
    void triesThatUsedToSucceedAreHarmedBySlowHolds() {
        tryWallets(60, 0.1);
        tryWallets(45, 4);
        assertThat(scene.findings().assertWarnings(SLOWDOWN).text(SLOWDOWN)).contains("are refused instead of 0 %");
        tryWallets(60, 0.1);
        scene.findings().assertCalm();
    }

    @Test
    void theRefusalsOfADeclaredJobAreNoHarm() {
        scene.declare("wallet:*", KeyUse.JOB);
        tryWallets(60, 0.1);
        tryWallets(45, 4);
        scene.findings().assertCalm();
    }

    @Test
    void aSecondSchedulerBringsRefusalsButNoHarm() {
        tryWallets(60, 0.1);
        scene.times(240, 0.25, id -> clients.forEach(client -> client.hold("wallet:" + id % 10, 0.1)));
        scene.findings().assertCalm();
    }

    private void tryWallets(int seconds, double holdSeconds) {
        scene.times(4 * seconds, 0.25, id -> clients.get(id % 3).trying().hold("wallet:" + id % 10, holdSeconds));
    }
}
