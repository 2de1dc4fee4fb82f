package io.ticketing.app.operations.analysis;

import static io.ticketing.app.operations.testing.Observed.SECOND;
import static io.ticketing.app.operations.testing.Observed.held;
import static io.ticketing.app.operations.testing.Observed.waiter;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.ledger.Item;
import io.ticketing.app.operations.analysis.ledger.Tally;
import io.ticketing.app.operations.analysis.locks.InsightLimits;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.analysis.statistics.contention.ContentionStatistics;
import io.ticketing.app.operations.testing.EventScript;
import io.ticketing.app.operations.testing.Observed;
import io.ticketing.observer.ObservedWaiter;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class InsightTest {
    private static final long MILLI = 1_000_000L;
    private static final long START = 1_000 * SECOND;

    private final EventScript script = new EventScript(START);
    private final FedInsight insight = new FedInsight(InsightLimits.DEFAULT);
    private InsightQuery query = InsightQuery.DEFAULT;

    @Test
    void aHandOverIsCountedForItsKeyWithItsWait() {
        script.granted(1, 5, "k");
        script.after(100 * MILLI).queued(2, "k");
        script.after(400 * MILLI).released(MatrixRow.R1, 1, 5, 500, "k");
        script.handed(MatrixRow.R1, 2, 6, 5, 400, "k");
        see();

        ContentionStatistics statistics = key("k");
        assertThat(statistics.handovers()).isEqualTo(1);
        assertThat(statistics.waits()).isEqualTo(1);
        assertThat(statistics.waitP50()).as("the first grant came at once").isZero();
        assertThat(statistics.waitP99()).isCloseTo(400 * MILLI, within(25 * MILLI));
        assertThat(statistics.holdP99()).isCloseTo(500 * MILLI, within(32 * MILLI));
        assertThat(statistics.trend()).containsExactly(1);
    }

    @Test
    void aTrendOmitsTheTimeBeforeTheFirstEvent() {
        script.granted(1, 5, "k").queued(2, "k").after(60 * SECOND).queued(3, "k");
        script.released(MatrixRow.R1, 1, 5, 60_000, "k").handed(MatrixRow.R1, 2, 6, 5, 60_000, "k");
        see();
        assertThat(key("k").trend()).containsExactly(1, 1, 2);
        script.after(200 * SECOND);
        see();
        assertThat(key("k").trend()).hasSize(11);
        script.after(90 * SECOND).handed(MatrixRow.R1, 3, 7, 6, 290_000, "k");
        see();
        assertThat(key("k").trend()).hasSize(TimeWindow.SLOTS);
    }

    @Test
    void percentilesCoverTheSelectedWindow() {
        waits(2, 9_000);
        script.after(120 * SECOND);
        for (int i = 0; i < 20; i++) {
            waits(30 + i, 100);
        }
        see();

        query = query.withWindow(TimeWindow.MINUTE);
        assertThat(key("k").waitP99()).isCloseTo(100 * MILLI, within(7 * MILLI));
        query = query.withWindow(TimeWindow.FIVE_MINUTES);
        assertThat(key("k").waitP50()).isCloseTo(100 * MILLI, within(7 * MILLI));
        assertThat(key("k").waitP99()).isGreaterThan(8 * SECOND);
    }

    private void waits(long who, long millis) {
        script.queued(who, "k").after(millis * MILLI).timedOut(who, millis, "k");
    }

    @Test
    void eventsOlderThanTheWindowAreDropped() {
        script.timedOut(2, 0, "k").busy(2, "k");
        see();
        assertThat(key("k").timeouts()).isEqualTo(1);
        assertThat(key("k").busy()).isEqualTo(1);
        script.after(6 * 60 * SECOND);
        assertThat(snapshot().rows()).isEmpty();
        query = query.withWindow(TimeWindow.HOUR);
        assertThat(key("k").timeouts()).isEqualTo(1);
    }

    @Test
    void ratesCountOverTheTimeThatWasSeenAndNoMore() {
        script.timedOut(2, 0, "k");
        script.after(9 * SECOND).timedOut(2, 0, "k");
        see();
        assertThat(key("k").perSecond(key("k").timeouts())).isCloseTo(0.2, within(0.001));
    }

    @Test
    void anExpiryIsCountedForItsHolderThoughTheEventNamesNoConnection() {
        script.granted(1, 5, "k").after(30 * SECOND).expired(1, 5, 30_000, "k");
        see();
        assertThat(key("k").expiries()).isEqualTo(1);
        assertThat(client("10.0.3.1").get(Item.EXPIRIES)).isEqualTo(1);
    }

    @Test
    void waitersAreTakenFromTheKeyStateWithoutAnyEvent() {
        List<ObservedWaiter> queue = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            queue.add(waiter(100 + i, START - 7 * SECOND));
        }
        insight.accept(TestChanges.snapshot(held("k", 5, START + SECOND, queue)), START);
        assertThat(key("k").waiting()).isEqualTo(200);
        assertThat(key("k").longestSinceNanos()).isEqualTo(START - 7 * SECOND);
        insight.accept(TestChanges.gone("k"), START);
        script.after(2 * SECOND);
        assertThat(snapshot().rows()).isEmpty();
    }

    @Test
    void aSetCountsForEachOfItsKeys() {
        script.granted(1, 5, "a", "b").queued(2, "a", "b").after(50 * MILLI);
        script.timedOut(2, 50, "a", "b");
        see();
        assertThat(key("a").timeouts()).isEqualTo(1);
        assertThat(key("b").timeouts()).isEqualTo(1);
        assertThat(client("10.0.3.2").failures()).as("one request").isEqualTo(1);
    }

    @Test
    void afterANewServerNothingOfTheOldOneCounts() {
        script.granted(1, 5, "k").queued(2, "k");
        see();
        insight.accept(TestChanges.newServer(), script.now);
        assertThat(snapshot().rows()).isEmpty();
        script.after(SECOND).granted(3, 5, "k").after(200 * MILLI).released(MatrixRow.R2, 3, 5, 200, "k");
        see();
        query = query.withFocus(new Subject.OfKey(Key.of("k")));
        assertThat(snapshot().timeline().spans())
                .as("token 5 is another grant now")
                .singleElement()
                .satisfies(span -> assertThat(span.owner()).isEqualTo(3));
    }

    @Test
    void beyondTheLimitTheKeysThatSufferMostAreKeptAndTheOthersCounted() {
        FedInsight small = new FedInsight(new InsightLimits(10, 100, 100, 100, 10));
        for (int i = 0; i < 15; i++) {
            script.timedOut(2, 0, "k" + i).timedOut(2, 0, "k7");
        }
        small.accept(TestChanges.events(script.take()), script.now);

        InsightSnapshot snapshot = small.snapshot(query, script.now);
        assertThat(snapshot.rows())
                .hasSize(10)
                .filteredOn(row -> row.key().equals(Key.of("k7")))
                .extracting(ContentionStatistics::timeouts)
                .containsExactly(16L);
        assertThat(snapshot.leftOut().subjects()).isEqualTo(5);
    }

    @Test
    void oldEventsAreCountedAtTheirOwnTime() {
        script.timedOut(2, 0, "k");
        script.after(200 * SECOND).timedOut(2, 0, "k");
        see();
        query = query.withWindow(TimeWindow.MINUTE);
        assertThat(key("k").timeouts()).isEqualTo(1);
        query = query.withWindow(TimeWindow.FIVE_MINUTES);
        assertThat(key("k").timeouts()).isEqualTo(2);
    }

    private void see() {
        insight.accept(TestChanges.events(script.take()), script.now);
    }

    private InsightSnapshot snapshot() {
        return insight.snapshot(query, script.now);
    }

    private Tally client(String host) {
        return snapshot().clients().stream()
                .filter(row -> row.host().equals(host))
                .findFirst()
                .orElseThrow()
                .balance()
                .recent();
    }

    private ContentionStatistics key(String key) {
        script.after(SECOND);
        InsightSnapshot snapshot = snapshot();
        script.after(-SECOND);
        return snapshot.rows().stream()
                .filter(row -> row.key().equals(Key.of(key)))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aStateFromBeforeAWaitDoesNotEndIt() {
        EventScript events = new EventScript(100 * SECOND);
        InsightFixture behind = new InsightFixture()
                .keys(events.now, Observed.held("stock", 5, events.now + 30 * SECOND))
                .see(events.after(SECOND).queued(1, "stock"));

        assertThat(behind.at(InsightQuery.DEFAULT, events.now + 3 * SECOND)
                        .graph()
                        .links())
                .hasSize(1);
    }
}
