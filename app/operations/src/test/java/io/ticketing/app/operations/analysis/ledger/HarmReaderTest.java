package io.ticketing.app.operations.analysis.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.series.Coverage;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HarmReaderTest {
    private static final long MILLI = 1_000_000;
    private static final long SECOND = 1_000 * MILLI;

    private final Coverage coverage = new Coverage();
    private final Ledger ledger = new Ledger(coverage);
    private long nowNanos;

    /** Books ten requests a second, each of which holds for 100 ms. */
    private void serve(int seconds, long waitMillis) {
        for (int second = 0; second < seconds; second++) {
            coverage.include(nowNanos);
            ledger.add(Item.GRANTS, 10, nowNanos);
            ledger.add(Item.RELEASES, 10, nowNanos);
            ledger.add(Item.HELD_NANOS, SECOND, nowNanos);
            ledger.add(Item.WAITED_NANOS, 10 * waitMillis * MILLI, nowNanos);
            if (waitMillis * MILLI >= Waits.DELAY_NANOS) {
                ledger.add(Item.DELAYS, 10, nowNanos);
            }
            nowNanos += SECOND;
        }
    }

    /** Lets one request in 41 time out. */
    private void timeOut(int requests) {
        for (int request = 0; request < requests; request++) {
            serve(4, 0);
            ledger.add(Item.TIMEOUTS, 1, nowNanos);
        }
    }

    private HarmReader reader(Bar bar) {
        return new HarmReader("order:*", ledger, ledger, bar, 0, Long.MIN_VALUE, nowNanos);
    }

    private Optional<Harm> harm() {
        return reader(Bar.FINDING).worst(false);
    }

    private void assertHarm(Harm.Level expected) {
        assertThat(harm().map(Harm::level)).isEqualTo(Optional.ofNullable(expected));
    }

    @ParameterizedTest
    @CsvSource({"60, 290,", "60, 310, LONGER_WAITS", "10, 490, LONGER_WAITS", "10, 510, LONG_WAITS"})
    void waitsAreHarmAtFiveTimesTheUsualAndLargeFromHalfASecond(int usualMillis, int millis, Harm.Level expected) {
        serve(200, usualMillis);
        serve(40, millis);
        assertHarm(expected);
    }

    @ParameterizedTest
    @CsvSource({"15,", "20, LONGER_WAITS", "30, LONGER_WAITS", "35, LONG_WAITS"})
    void waitsMustLast(int seconds, Harm.Level expected) {
        serve(200, 10);
        serve(seconds, 600);
        assertHarm(expected);
    }

    @ParameterizedTest
    @CsvSource({"490,", "510, STANDING_QUEUE", "990, STANDING_QUEUE", "1010, LONG_WAITS"})
    void aStandingQueueNeedsNoCalmTimeToCompareWith(int millis, Harm.Level expected) {
        serve(60, millis);
        assertHarm(expected);
    }

    @ParameterizedTest
    @CsvSource({"10, LONG_WAITS", "11,"})
    void harmEndsAfterAPause(int seconds, Harm.Level expected) {
        serve(200, 10);
        serve(40, 900);
        serve(seconds, 10);
        assertHarm(expected);
    }

    @ParameterizedTest
    @CsvSource({"4,", "29, FAILURES"})
    void aSmallShareCountsForAFlawlessPattern(int failures, Harm.Level expected) {
        serve(3_000, 0);
        timeOut(failures);
        assertHarm(expected);
    }

    @Test
    void theFirstFailuresOfAnIncidentAreNotItsOwnUsual() {
        serve(300, 0);
        timeOut(40);
        assertHarm(Harm.Level.FAILURES);
    }

    @Test
    void aFewWaitsByChanceDoNotDateTheHarm() {
        serve(200, 1);
        serve(5, 40);
        serve(20, 1);
        long beganNanos = nowNanos;
        serve(25, 900);
        assertThat(harm().map(Harm::sinceNanos)).contains(beganNanos);
    }

    @Test
    void aStrayFailureDoesNotDateAnIncident() {
        serve(3_000, 0);
        ledger.add(Item.TIMEOUTS, 2, nowNanos);
        serve(65, 0);
        long beganNanos = nowNanos;
        for (int second = 0; second < 65; second++) {
            ledger.add(Item.TIMEOUTS, 1, nowNanos);
            serve(1, 0);
        }
        assertThat(reader(Bar.INCIDENT).failures().map(Harm::sinceNanos)).contains(beganNanos);
    }

    @Test
    void anEarlierBurstThatIsAsLargeDatesTheHarm() {
        serve(3_000, 0);
        long beganNanos = nowNanos;
        for (int slice : new int[] {10, 90, 10, 10, 10, 10}) {
            ledger.add(Item.TIMEOUTS, 20, nowNanos);
            serve(slice, 0);
        }
        assertThat(reader(Bar.INCIDENT).failures().map(Harm::sinceNanos)).contains(beganNanos);
    }
}
