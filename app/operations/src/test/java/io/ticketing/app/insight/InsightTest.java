package io.ticketing.app.insight;

import static io.ticketing.app.Observed.SECOND;
import static io.ticketing.app.Observed.held;
import static io.ticketing.app.Observed.waiter;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.ticketing.app.Happenings;
import io.ticketing.observer.ObservedWaiter;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class InsightTest {
    private static final long MILLI = 1_000_000L;
    private static final long START = 1_000 * SECOND;

    private final Happenings happen = new Happenings(START);
    private final Insight insight = new Insight(Limits.USUAL);
    private InsightQuery look = InsightQuery.FIRST;

    @Test
    void aHandOverIsCountedForItsKeyWithItsWait() {
        happen.granted(1, 5, "k");
        happen.after(100 * MILLI).queued(2, "k");
        happen.after(400 * MILLI).released(MatrixRow.R1, 1, 5, 500, "k");
        happen.handed(MatrixRow.R1, 2, 6, 5, 400, "k");
        see();

        Figures figures = key("k");
        assertThat(figures.handOvers()).isEqualTo(1);
        assertThat(figures.waits()).isEqualTo(1);
        assertThat(figures.waitP50()).isCloseTo(400 * MILLI, within(25 * MILLI));
        assertThat(figures.holdP99()).isCloseTo(500 * MILLI, within(32 * MILLI));
        assertThat(figures.trend()).containsExactly(1);
    }

    @Test
    void aTrendHasNothingToSayOfTheTimeBeforeTheFirstEvent() {
        happen.granted(1, 5, "k").queued(2, "k").after(60 * SECOND).queued(3, "k");
        happen.released(MatrixRow.R1, 1, 5, 60_000, "k").handed(MatrixRow.R1, 2, 6, 5, 60_000, "k");
        see();
        assertThat(key("k").trend()).containsExactly(1, 0, 2);
        happen.after(200 * SECOND);
        see();
        assertThat(key("k").trend()).hasSize(11);
        happen.after(90 * SECOND).handed(MatrixRow.R1, 3, 7, 6, 290_000, "k");
        see();
        assertThat(key("k").trend()).hasSize(Window.SLOTS);
    }

    @Test
    void percentilesAreOfTheWindowThatIsLookedAt() {
        waits(2, 9_000);
        happen.after(120 * SECOND);
        for (int i = 0; i < 20; i++) {
            waits(30 + i, 100);
        }
        see();

        look = look.over(Window.MINUTE);
        assertThat(key("k").waitP99()).isCloseTo(100 * MILLI, within(7 * MILLI));
        look = look.over(Window.FIVE_MINUTES);
        assertThat(key("k").waitP50()).isCloseTo(100 * MILLI, within(7 * MILLI));
        assertThat(key("k").waitP99()).isGreaterThan(8 * SECOND);
    }

    private void waits(long who, long millis) {
        happen.queued(who, "k").after(millis * MILLI).timedOut(who, millis, "k");
    }

    @Test
    void whatIsOlderThanTheWindowIsForgotten() {
        happen.timedOut(2, 0, "k").busy(2, "k");
        see();
        assertThat(key("k").timeOuts()).isEqualTo(1);
        assertThat(key("k").busy()).isEqualTo(1);
        happen.after(6 * 60 * SECOND);
        assertThat(snapshot().rows()).isEmpty();
        look = look.over(Window.HOUR);
        assertThat(key("k").timeOuts()).isEqualTo(1);
    }

    @Test
    void ratesCountOverTheTimeThatWasSeenAndNoMore() {
        happen.timedOut(2, 0, "k");
        happen.after(9 * SECOND).timedOut(2, 0, "k");
        see();
        assertThat(key("k").perSecond(key("k").timeOuts())).isCloseTo(0.2, within(0.001));
    }

    @Test
    void anExpiryIsCountedForItsHolderThoughTheEventNamesNoConnection() {
        happen.granted(1, 5, "k").after(30 * SECOND).expired(1, 5, 30_000, "k");
        see();
        assertThat(key("k").expiries()).isEqualTo(1);
        look = look.by(Grouping.CONNECTION);
        assertThat(snapshot().rows()).singleElement().satisfies(row -> {
            assertThat(row.subject()).isEqualTo(new Subject.OfConnection(1, "10.0.3.1:4000"));
            assertThat(row.expiries()).isEqualTo(1);
        });
    }

    @Test
    void theSameFiguresAreKeptOfOwnersConnectionsAndMachines() {
        happen.granted(1, 5, "k").queued(71, "k").queued(72, "k");
        see();
        look = look.by(Grouping.OWNER);
        assertThat(snapshot().rows())
                .extracting(Figures::subject)
                .containsExactlyInAnyOrder(new Subject.OfOwner(71), new Subject.OfOwner(72));
        look = look.by(Grouping.ADDRESS);
        assertThat(snapshot().rows()).singleElement().satisfies(row -> {
            assertThat(row.subject()).isEqualTo(new Subject.OfAddress("10.0.3.7"));
            assertThat(row.waiting()).isEqualTo(2);
        });
    }

    @Test
    void theOwnersThatOneClientCountsUpAreOne() {
        long client = 0x5EED_1234_0000_0000L;
        for (int i = 1; i <= 5; i++) {
            happen.granted(client + i, i, "k" + i).expired(client + i, i, 100, "k" + i);
        }
        see();
        look = look.by(Grouping.OWNER);

        assertThat(snapshot().rows()).singleElement().satisfies(figures -> {
            assertThat(figures.subject()).isEqualTo(new Subject.OfOwner(client + 3));
            assertThat(figures.expiries()).isEqualTo(5);
        });
    }

    @Test
    void aKeyIsWaitedForAsItsStateTellsEvenWithoutAnyEvent() {
        List<ObservedWaiter> queue = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            queue.add(waiter(100 + i, START - 7 * SECOND));
        }
        insight.accept(Seen.snapshot(held("k", 5, START + SECOND, queue)), START);
        assertThat(key("k").waiting()).isEqualTo(200);
        assertThat(key("k").longestSinceNanos()).isEqualTo(START - 7 * SECOND);
        insight.accept(Seen.gone("k"), START);
        happen.after(2 * SECOND);
        assertThat(snapshot().rows()).isEmpty();
    }

    @Test
    void aSetCountsForEachOfItsKeys() {
        happen.granted(1, 5, "a", "b").queued(2, "a", "b").after(50 * MILLI);
        happen.timedOut(2, 50, "a", "b");
        see();
        assertThat(key("a").timeOuts()).isEqualTo(1);
        assertThat(key("b").timeOuts()).isEqualTo(1);
        look = look.by(Grouping.OWNER);
        assertThat(snapshot().rows().getFirst().timeOuts()).as("one request").isEqualTo(1);
    }

    @Test
    void afterANewServerNothingOfTheOldOneCounts() {
        happen.granted(1, 5, "k").queued(2, "k");
        see();
        insight.accept(Seen.newServer(), happen.now);
        assertThat(snapshot().rows()).isEmpty();
        happen.after(SECOND).granted(3, 5, "k").after(200 * MILLI).released(MatrixRow.R2, 3, 5, 200, "k");
        see();
        look = look.at(new Subject.OfKey(Key.of("k")));
        assertThat(snapshot().timeLine().bars())
                .as("token 5 is another grant now")
                .singleElement()
                .satisfies(bar -> assertThat(bar.owner()).isEqualTo(3));
    }

    @Test
    void moreKeysThanThereIsRoomForTakeThePlaceOfTheCalmestAndAreCounted() {
        Insight small = new Insight(new Limits(10, 10, 100, 100, 100, 10));
        for (int i = 0; i < 15; i++) {
            happen.timedOut(2, 0, "k" + i);
        }
        happen.timedOut(2, 0, "k9");
        small.accept(Seen.events(happen.take()), happen.now);
        InsightSnapshot snapshot = small.snapshot(look, happen.now);
        assertThat(snapshot.rows()).hasSize(10);
        assertThat(snapshot.leftOut().figures()).isEqualTo(5);
    }

    @Test
    void eventsOfLongAgoGoIntoTheirOwnTime() {
        happen.timedOut(2, 0, "k");
        happen.after(200 * SECOND).timedOut(2, 0, "k");
        see();
        look = look.over(Window.MINUTE);
        assertThat(key("k").timeOuts()).isEqualTo(1);
        look = look.over(Window.FIVE_MINUTES);
        assertThat(key("k").timeOuts()).isEqualTo(2);
    }

    private void see() {
        insight.accept(Seen.events(happen.take()), happen.now);
    }

    private InsightSnapshot snapshot() {
        return insight.snapshot(look, happen.now);
    }

    private Figures key(String key) {
        happen.after(SECOND);
        InsightSnapshot snapshot = snapshot();
        happen.after(-SECOND);
        return snapshot.rows().stream()
                .filter(row -> row.subject().equals(new Subject.OfKey(Key.of(key))))
                .findFirst()
                .orElseThrow();
    }
}
