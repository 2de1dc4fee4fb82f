package io.ticketing.app.operations.analysis;

import static io.ticketing.app.operations.analysis.findings.FindingKind.HOT_KEY;
import static io.ticketing.app.operations.analysis.findings.FindingKind.ORPHANED_GRANT;
import static io.ticketing.app.operations.analysis.findings.FindingKind.SLOWDOWN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.generator.Actor;
import io.ticketing.app.operations.analysis.findings.generator.Scene;
import io.ticketing.app.operations.analysis.locks.InsightLimits;
import io.ticketing.app.operations.settings.names.DeclaredKeys;
import io.ticketing.app.operations.settings.names.Expectation;
import io.ticketing.app.operations.settings.names.KeyUse;
import io.ticketing.app.operations.state.Changes;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.app.operations.testing.ScriptedLocks;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that the totals stay right when two troubles overlap, when events are missed, and at the account's limits. */
class AccountTotalsTest {
    private static final long SECOND = 1_000_000_000L;

    private Scene scene = new Scene();
    private final ScriptedLocks locks = new ScriptedLocks(7_200 * SECOND);

    private static double waitedSeconds(InsightSnapshot seen) {
        return seen.patterns().stream()
                        .mapToLong(pattern ->
                                pattern.balance().recent().unexpected().waitedNanos())
                        .sum()
                / 1e9;
    }

    private static double secondsOfFindings(InsightSnapshot seen) {
        return seen.diagnosis().active().stream().mapToLong(Finding::lostNanos).sum() / 1e9;
    }

    private InsightSnapshot feed(FedInsight insight, long missed) {
        insight.accept(
                new Changes(false, false, List.of(locks.keys()), List.of(), locks.script.take(), missed, ""),
                locks.script.now);
        return insight.snapshot(InsightQuery.DEFAULT, locks.script.now);
    }

    private InsightSnapshot feedForSeconds(FedInsight insight, int seconds) {
        for (int second = 0; second < seconds; second++) {
            feed(insight, 0);
            locks.after(1);
        }
        return feed(insight, 0);
    }

    @Test
    @Tag("exhaustive")
    void aLostGrantAmongSlowHoldsIsInOneFindingOnly() {
        scene = Scene.ofCluster();
        List<Actor> hosts = scene.clients(4);
        Actor lost = scene.client();
        scene.times(220, 1, round -> {
            for (int queue = 0; queue < 5; queue++) {
                hosts.get((round + queue) % 4).waiting(3).hold("queue:" + queue, round < 80 ? 0.05 : 1.3);
            }
            if (round == 140) {
                lost.take("queue:99");
                scene.run(0.1);
                scene.failOver(1);
            } else if (round == 143) {
                scene.queue(30, "queue:99");
            }
        });

        InsightSnapshot seen = scene.insight();
        assertThat(scene.findings().only(SLOWDOWN).keys())
                .doesNotContainAnyElementsOf(
                        scene.findings().only(ORPHANED_GRANT).keys());
        assertThat(secondsOfFindings(seen)).isCloseTo(waitedSeconds(seen), withinPercentage(2));
    }

    @Test
    @Tag("exhaustive")
    void healthyBatchesThatWaitFarMoreDoNotHideOneTenant() {
        for (int batch = 0; batch < 45; batch++) {
            String key = "batch:" + batch;
            scene.clients(3).forEach(worker -> worker.repeat(key, 4, 0.01));
        }
        List<Actor> hosts = scene.clients(4);
        scene.times(110, 2, round -> {
            for (int tenant = 0; tenant < 80; tenant++) {
                hosts.get(round % 4).waiting(2).hold("tenant:" + tenant, tenant == 17 && round > 60 ? 6 : 0.1);
            }
        });

        assertThat(scene.findings().only(SLOWDOWN).subject()).isEqualTo("tenant:17");
    }

    @Test
    @Tag("exhaustive")
    void moreStandbyQueuesThanAccountsDoNotHideAHotKey() {
        scene.declare("shard:*", KeyUse.LEADER);
        List<Actor> nodes = scene.clients(40);
        for (int shard = 0; shard < 1_024; shard++) {
            nodes.get(shard % 40).waiting(3_000).leasing(3_000).take("shard:" + shard);
            nodes.get((shard + 1) % 40).waiting(3_000).leasing(3_000).take("shard:" + shard);
        }
        scene.run(10);
        scene.clients(9).forEach(worker -> worker.repeat("ledger", 0.3, 0.01));
        scene.run(70);

        scene.findings().assertWarnings(HOT_KEY);
    }

    @Test
    void aRequestForASetIsNoStandbyJustBecauseItsFirstKeyIsAJob() {
        InsightQuery query = InsightQuery.DEFAULT.withDeclared(
                new DeclaredKeys(List.of(), Map.of(), Map.of(new KeyPattern("a"), Expectation.of(KeyUse.JOB))));
        InsightFixture insight = new InsightFixture();
        insight.at(query, locks.script.now);
        locks.hold(1, "m").queue(2, "a", "m").queue(3, "a", "m").after(20);

        assertThat(insight.of(locks, query).clients().stream()
                        .mapToLong(
                                client -> client.balance().recent().unexpected().waitedNanos())
                        .sum())
                .isEqualTo(40 * SECOND);
    }

    @Test
    void waitsBeyondTheLimitAreBookedFromTheCountOfTheirKey() {
        FedInsight insight = new FedInsight(new InsightLimits(100, 10, 2_000, 2_000, 100));
        locks.hold(1, "m");
        feedForSeconds(insight, 3);
        IntStream.range(2, 32).forEach(owner -> locks.queue(owner, "m"));

        assertThat(waitedSeconds(feedForSeconds(insight, 20))).isCloseTo(600, within(30.0));
    }

    @Test
    void waitsWhoseEndsWereMissedStopCountingWhenTheKeyHasFewerWaiters() {
        FedInsight insight = new FedInsight();
        insight.accept(TestChanges.snapshot(), locks.script.now);
        locks.hold(1, "m");
        IntStream.range(2, 12).forEach(owner -> locks.queue(owner, "m"));
        feedForSeconds(insight, 1);
        IntStream.range(0, 9).forEach(_ -> locks.release("m"));
        int missed = locks.script.take().size();
        locks.after(1).hold(50, "other");
        feed(insight, missed);

        assertThat(feedForSeconds(insight, 25).blockers().worst().getFirst().direct())
                .isEqualTo(1);
    }

    @Test
    void aHoldThatIsOnlySuspectedAfterAFailoverIsNotOfferedForReleaseWhileItHarmsNobody() {
        scene = Scene.ofCluster();
        Actor worker = scene.usuallyHeld("ledger", 0.1);
        worker.take("ledger");
        scene.run(0.5);
        scene.failOver(1);
        scene.run(2);
        scene.queue(1, "ledger");
        scene.run(7);
        scene.findings().assertWarnings().assertOffers();

        scene.run(15);
        scene.findings().assertWarnings(ORPHANED_GRANT);
    }
}
