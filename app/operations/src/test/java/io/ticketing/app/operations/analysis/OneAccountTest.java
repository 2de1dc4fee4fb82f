package io.ticketing.app.operations.analysis;

import static io.ticketing.app.operations.analysis.findings.FindingKind.HANGING_HOLDER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.ticketing.app.operations.analysis.alarms.Alarm;
import io.ticketing.app.operations.analysis.alarms.AlarmSubject;
import io.ticketing.app.operations.analysis.findings.generator.Actor;
import io.ticketing.app.operations.analysis.findings.generator.Scene;
import io.ticketing.app.operations.analysis.ledger.Item;
import io.ticketing.app.operations.analysis.ledger.Tally;
import io.ticketing.app.operations.analysis.statistics.blocking.Blocker;
import io.ticketing.app.operations.analysis.statistics.contention.ContentionStatistics;
import io.ticketing.app.operations.analysis.statistics.contention.HeatMap;
import io.ticketing.app.operations.analysis.statistics.pattern.PatternSummary;
import io.ticketing.app.operations.settings.names.KeyUse;
import io.ticketing.protocol.Key;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Puts a leader, a healthy batch and a hang side by side, and asks every view who waited and who caused it. */
class OneAccountTest {
    private static final long SECOND = 1_000_000_000L;
    private static final int HANG_SECONDS = 60;
    private static final int VICTIMS = 3;
    private static final long HANG_WAITED_NANOS = VICTIMS * HANG_SECONDS * SECOND;

    private static Scene scene;
    private static InsightSnapshot seen;

    @BeforeAll
    static void play() {
        scene = new Scene();
        scene.declare("primary", KeyUse.LEADER);
        scene.watch("wait>30s");
        Actor hanging = scene.usuallyHeld("ledger", 0.1);
        scene.clients(3)
                .forEach(candidate -> candidate.waiting(3_000).leasing(3_000).take("primary"));
        scene.clients(3).forEach(worker -> worker.repeat("report", 10, 0.01));
        scene.run(180);
        hanging.take("ledger");
        scene.run(1);
        scene.queue(VICTIMS, "ledger");
        scene.run(HANG_SECONDS);
        seen = scene.insight();
    }

    private static ContentionStatistics key(String name) {
        return seen.rows().stream()
                .filter(row -> row.key().text().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static Tally pattern(String name) {
        return scene.pattern(name).balance().recent();
    }

    private static Blocker blocker(String key) {
        return seen.blockers().worst().stream()
                .filter(blocker -> blocker.keys().getFirst().key().text().equals(key))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void theHangComesFirstAlthoughTheBatchAndTheStandbysHaveWaitedLonger() {
        assertThat(seen.blockers().worst())
                .extracting(blocker -> blocker.keys().getFirst().key().text())
                .containsExactly("ledger", "report", "primary");
        assertThat(blocker("report").causedNanos())
                .isGreaterThan(blocker("ledger").causedNanos());
        assertThat(scene.findings()
                        .assertWarnings(HANGING_HOLDER)
                        .only(HANGING_HOLDER)
                        .subject())
                .isEqualTo("ledger");
    }

    @Test
    void everyViewGivesTheHangTheSameCost() {
        Tally ofHolder = seen.clients().stream()
                .filter(client ->
                        client.host().equals(blocker("ledger").client().host()))
                .findFirst()
                .orElseThrow()
                .balance()
                .recent();

        assertThat(List.of(
                        blocker("ledger").causedNanos(),
                        pattern("ledger").get(Item.WAITED_NANOS),
                        pattern("ledger").get(Item.CAUSED_NANOS),
                        ofHolder.get(Item.CAUSED_NANOS),
                        scene.findings().only(HANGING_HOLDER).lostNanos()))
                .allSatisfy(nanos -> assertThat(nanos).isCloseTo(HANG_WAITED_NANOS, within(SECOND)));
    }

    @Test
    void allWaitingIsChargedOnce() {
        long waited = seen.clients().stream()
                .mapToLong(client -> client.balance().recent().unexpected().waitedNanos())
                .sum();
        long caused = seen.clients().stream()
                .mapToLong(client -> client.balance().recent().get(Item.CAUSED_NANOS))
                .sum();

        assertThat(List.of(
                        caused,
                        seen.blockers().worst().stream()
                                .mapToLong(Blocker::causedNanos)
                                .sum()))
                .allSatisfy(nanos -> assertThat(nanos).isCloseTo(waited, within(SECOND)));
    }

    @Test
    void aKeyThatIsItsOwnPatternHasTheSameWaitsAndHoldsInBothTables() {
        for (String name : List.of("ledger", "report", "primary")) {
            assertThat(scene.pattern(name))
                    .returns(key(name).waitP50(), PatternSummary::waitP50)
                    .returns(key(name).waitP99(), PatternSummary::waitP99)
                    .returns(key(name).holdP50(), PatternSummary::holdP50)
                    .returns(key(name).holds(), PatternSummary::releases);
        }
    }

    @Test
    void standbysAreInEveryFigureOfWaitingButNobodyIsBlamedForThem() {
        assertThat(key("primary").waiting()).isEqualTo(2);
        assertThat(seen.activity().waiting().values().getLast()).isCloseTo(2 + 2 + VICTIMS, within(0.1));

        assertThat(blocker("primary").causedNanos()).isZero();
        assertThat(pattern("primary").unexpected().waitedNanos()).isZero();
        assertThat(pattern("primary").get(Item.WAITED_NANOS)).isPositive();
        assertThat(seen.heatMap().rows()).extracting(HeatMap.Row::name).containsExactly("ledger", "primary", "report");
        assertThat(seen.activity().waitSeconds().values().getLast())
                .isCloseTo((seen.statisticsNanos() - key("primary").longestSinceNanos()) / 1e9, within(1.5));
        assertThat(seen.diagnosis().scope().served().waiting()).isEqualTo(2 + 2 + VICTIMS);
        assertThat(scene.alarms()).extracting(Alarm::about).containsExactly(new AlarmSubject.OfKey(Key.of("ledger")));
    }
}
