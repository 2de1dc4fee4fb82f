package io.ticketing.app.operations.analysis;

import static io.ticketing.app.operations.testing.Observed.SECOND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.analysis.statistics.contention.HeatMap;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.app.operations.testing.ScriptedLocks;
import io.ticketing.protocol.Key;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class HeatMapTest {
    private static final long START = 7_200 * SECOND;

    private final ScriptedLocks locks = new ScriptedLocks(START);
    private final InsightFixture insight = InsightFixture.withSmallLimits();

    @Test
    void aCellIsTheAverageNumberOfWaitersInItsSlot() {
        locks.hold(1, "k")
                .queue(2, "k")
                .after(30)
                .queue(3, "k")
                .after(45)
                .timeOut("k")
                .after(45)
                .hold(9, "now");
        assertThat(rows().getFirst().waiters().values()).endsWith(Double.NaN, 1.5, 1.25);
    }

    @Test
    @Tag("exhaustive")
    void manyKeysAreGroupedByPatternExceptThoseWithLongWaitsWithoutLosingWaitTime() {
        locks.hold(1, "order:hot").queue(2, "order:hot").after(500).timeOut("order:hot");
        for (int i = 0; i < 100_000; i++) {
            String key = (i % 2 == 0 ? "order:" : "user:") + i;
            long millis = i == 99_999 ? 40_030 : 30;
            locks.script.after(millis * 1_000_000).timedOut(3, millis, key);
        }
        List<HeatMap.Row> rows = rows();
        assertThat(rows).extracting(HeatMap.Row::name).containsExactly("order:*", "order:hot", "user:*", "user:99999");
        assertThat(waitedSeconds(rows)).isCloseTo(3_540, within(0.001));
    }

    @Test
    void tooManyPatternsEndInOneRowOfAllOthers() {
        locks.hold(1, "k");
        for (int i = 0; i < 600; i++) {
            locks.after(1).script.timedOut(3, 1_000, "%c%c:%d".formatted('a' + i / 52, 'a' + i / 2 % 26, i));
        }
        assertThat(rows()).hasSize(HeatMap.MAX_ROWS).last().returns("", HeatMap.Row::name);
        assertThat(waitedSeconds(rows())).isCloseTo(600, within(0.001));
    }

    @Test
    void theHeatMapTheTimelineAndPatternsShowTheSameGroups() {
        locks.hold(1, "order:0:lines");
        for (int i = 0; i < 200; i++) {
            waitASecondFor("order:" + i + ":lines");
            waitASecondFor("order:" + i + ":payment");
        }
        InsightSnapshot snapshot = insight.of(
                locks, InsightQuery.DEFAULT.withWindow(TimeWindow.HOUR).withFocus(new Subject.OfOwner(3)));

        String[] groups = {"order:*:lines", "order:*:payment"};
        assertThat(snapshot.heatMap().rows()).extracting(HeatMap.Row::name).containsExactly(groups);
        assertThat(snapshot.patterns())
                .extracting(summary -> summary.pattern().text())
                .containsExactlyInAnyOrder(groups);
        assertThat(snapshot.timeline().patterns().values())
                .extracting(KeyPattern::text)
                .containsOnly(groups);
    }

    @Test
    void rowsMergeWhenTheirKeysTurnOutToShareAPattern() {
        locks.hold(1, "k");
        for (int i = 0; i < 120; i++) {
            waitASecondFor("user:x%c%c:profile".formatted('a' + i / 26, 'a' + i % 26));
            for (int job = 0; job < 10; job++) {
                waitASecondFor("job:" + (10 * i + job));
            }
        }

        assertThat(rows()).extracting(HeatMap.Row::name).containsExactly("job:*", "user:*:profile");
        assertThat(waitedSeconds(rows())).isCloseTo(1_320, within(0.001));
    }

    @Test
    void oneTrivialWaitGetsNoRowButOneLongWaitDoes() {
        locks.hold(1, "k");
        waitFor("order:1", 20_000);
        waitFor("order:2", 300);
        waitFor("report", 300);
        locks.after(2);

        assertThat(rows()).extracting(HeatMap.Row::name).containsExactly("order:1");
    }

    @Test
    void trivialWaitsThatAddUpShareTheRowOfTheirPattern() {
        locks.hold(1, "k");
        for (int i = 0; i < 6; i++) {
            waitFor("order:" + (100_016 + i), 300 + i);
        }
        locks.after(2);

        assertThat(rows()).extracting(HeatMap.Row::name).containsExactly("order:*");
        assertThat(rows().getFirst().hottest().getLast()).contains(Key.of("order:100021"));
    }

    private void waitFor(String key, long millis) {
        locks.script.queued(3, key).after(millis * 1_000_000).timedOut(3, millis, key);
    }

    private void waitASecondFor(String key) {
        waitFor(key, 1_000);
    }

    private static double waitedSeconds(List<HeatMap.Row> rows) {
        return 60
                * rows.stream()
                        .flatMap(row -> row.waiters().values().stream())
                        .filter(Double::isFinite)
                        .reduce(0.0, Double::sum);
    }

    private List<HeatMap.Row> rows() {
        return insight.of(locks, InsightQuery.DEFAULT.withWindow(TimeWindow.HOUR))
                .heatMap()
                .rows();
    }
}
