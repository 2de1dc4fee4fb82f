package io.ticketing.app.cli.inspect.monitor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.ticketing.app.operations.analysis.journal.Sight;
import io.ticketing.app.operations.analysis.ledger.Item;
import io.ticketing.app.operations.analysis.ledger.Tally;
import io.ticketing.app.operations.analysis.periods.Period;
import io.ticketing.app.operations.analysis.periods.PeriodReport;
import io.ticketing.app.operations.analysis.periods.PeriodRow;
import io.ticketing.app.operations.testing.EventScript;
import io.ticketing.app.operations.testing.ScriptedLocks;
import io.ticketing.observer.Signal;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Compares the journal's sums with what the clients did. In each round, one holds for 7 s while two wait, and one of them gives up. */
class MonitorSumsTest {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    /** The rounds begin shortly before a whole hour, so that they lie in two steps. */
    private final ScriptedLocks locks = new ScriptedLocks(3_500 * SECOND);

    private final List<SimulatedMonitor> running = new ArrayList<>();
    private final SimulatedMonitor first = new SimulatedMonitor(locks.script.now, false);
    private int rounds;

    MonitorSumsTest() {
        first.beOperators(true);
        running.add(first);
        first.readJournal();
        pass(2, List.of());
    }

    private SimulatedMonitor startSecond() {
        SimulatedMonitor second = new SimulatedMonitor(locks.script.now, false, FindingLog::new, first.journal);
        second.beOperators(false);
        second.readJournal();
        running.add(second);
        return second;
    }

    private void play(int count) {
        for (int round = 0; round < count; round++) {
            String key = "order:" + (1_000 + rounds++);
            locks.hold(1, key).queue(2, key).queue(3, key);
            pass(4, List.of());
            locks.timeOut(key);
            pass(3, List.of());
            locks.release(key);
            pass(1, List.of());
            locks.release(key);
            pass(1, List.of(Key.of(key)));
        }
    }

    private void pass(int seconds, List<Key> gone) {
        for (int second = 0; second < seconds; second++) {
            locks.after(1);
            Signal events = new Signal.Events(locks.script.take(), 0);
            for (SimulatedMonitor monitor : running) {
                monitor.nowNanos = locks.script.now;
                monitor.receive(events);
                monitor.receive(
                        new Signal.Delta(List.of(locks.keys()), gone, locks.keys().length, 0, monitor.nowNanos));
                monitor.report(Sight.COMPLETE);
            }
        }
    }

    private PeriodReport report(Period period) {
        return PeriodReport.of(first.journal.get(), period, SimulatedMonitor.wallMillisAt(locks.script.now));
    }

    private void assertSumsAreThoseOf(long count) {
        pass(65, List.of());
        for (Period period : Period.values()) {
            Tally sums = report(period).patterns().getFirst().recent();
            assertThat(report(period).patterns()).map(PeriodRow::name).containsExactly("order:*");
            assertThat(List.of(sums.requests(), sums.failures(), sums.meanHoldNanos(), sums.get(Item.WAITED_NANOS)))
                    .containsExactly(3 * count, count, 4 * SECOND, count * 11 * SECOND);
            assertThat(report(period).clients())
                    .extracting(
                            PeriodRow::name,
                            row -> row.recent().failures(),
                            row -> row.recent().meanHoldNanos())
                    .containsExactlyInAnyOrder(
                            tuple(hostOf(1), 0L, 7 * SECOND),
                            tuple(hostOf(2), count, 0L),
                            tuple(hostOf(3), 0L, SECOND));
        }
    }

    private static String hostOf(long who) {
        return "10.0.3." + EventScript.connectionOf(who);
    }

    @Test
    void aMonitorThatTakesOverCountsNothingTwiceAndLosesNothing() {
        SimulatedMonitor second = startSecond();
        pass(2, List.of());
        play(10);
        running.remove(first);
        play(9);
        second.beOperators(true);
        play(3);

        assertSumsAreThoseOf(22);
        assertThat(report(Period.DAY).observedRecentNanos())
                .isEqualTo(TimeUnit.MILLISECONDS.toNanos(
                        report(Period.DAY).untilMillis() - SimulatedMonitor.wallMillisAt(3_500 * SECOND)));
    }

    @Test
    void theTimeBetweenTwoMonitorsIsUnobservedAndTheEarlierSumsStay() {
        play(5);
        pass(65, List.of());
        running.clear();
        pass(600, List.of());
        startSecond().beOperators(true);
        pass(2, List.of());
        play(4);

        assertSumsAreThoseOf(9);
        // Each monitor has written the minutes that were over.
        assertThat(report(Period.MONTH).observedRecentNanos()).isEqualTo((100 + 48) * SECOND);
    }
}
