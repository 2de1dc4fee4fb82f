package io.ticketing.app.console.views.overview;

import static io.ticketing.app.console.views.overview.JournalScene.NOW;
import static io.ticketing.app.console.views.overview.JournalScene.millis;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.ticketing.app.console.views.overview.ActivityCharts.Metric;
import io.ticketing.app.console.views.overview.ActivityCharts.Note;
import io.ticketing.app.operations.analysis.incidents.IncidentRecord.State;
import io.ticketing.app.operations.output.drawing.LineChart;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.observer.proto.NodeChange;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class JournalChartsTest {
    private static final long SECOND = 1_000_000_000L;

    private final JournalScene scene = new JournalScene(true);
    private final List<JournalCharts> made = new ArrayList<>();

    private JournalCharts charts(OverviewRange range) {
        OverviewSnapshot snapshot = scene.read().at(NOW);
        return charts(snapshot, Optional.of(snapshot.state()), range);
    }

    private JournalCharts charts(OverviewSnapshot snapshot, Optional<ConsoleState> live, OverviewRange range) {
        new JournalChartsMaker(() -> live, Runnable::run, Runnable::run).order(snapshot, range, made::add);
        return made.getLast();
    }

    private static ClockMapping later(int seconds) {
        return new ClockMapping(NOW.nowNanos() + seconds * SECOND, NOW.nowWallMillis() + seconds * 1_000L);
    }

    @Test
    void thePeakOfOneMinuteSurvivesInAMonthAndLeadsToThatMinute() {
        scene.served(-43_200, 0);
        scene.minute(-20_011, figures -> figures.setWaiters(700));

        JournalCharts charts = charts(OverviewRange.MONTH);

        assertThat(charts.chart(Metric.WAITING).samples())
                .hasSizeLessThan(1_500)
                .contains(new LineChart.Sample(millis(-20_011), 700));
        assertThat(ChartSpot.peakNear(charts, Metric.WAITING, millis(-19_900), 3 * 3_600_000)
                        .wallMillis())
                .isEqualTo(millis(-20_011));
    }

    @Test
    void aLongRangeIsHeadedByItsOwnPeak() {
        scene.served(-10_080, 0);
        scene.minute(-5_000, figures -> figures.setLongestWaitNanos(1_020 * SECOND));
        scene.minute(-500, figures -> figures.setLongestWaitNanos(60 * SECOND));

        assertThat(charts(OverviewRange.WEEK).heading(Metric.WAIT)).isEqualTo(new RangeCharts.Heading(1_020, "peak"));
        assertThat(charts(OverviewRange.DAY).heading(Metric.WAIT)).isEqualTo(new RangeCharts.Heading(60, "peak"));
    }

    @Test
    void theLeadersOfOneMinuteAddUpToRatesOfTheTimeInWhichTheyServed() {
        scene.minute(
                -5,
                old -> old.setServedNanos(10 * SECOND)
                        .setGrants(100)
                        .setTimeouts(20)
                        .setHeld(9));
        scene.minute(
                -5,
                next -> next.setServedNanos(30 * SECOND)
                        .setGrants(700)
                        .setBusy(60)
                        .setHeld(4));
        scene.minute(-3, brief -> brief.setServedNanos(SECOND / 100).setGrants(50));

        JournalCharts charts = charts(OverviewRange.DAY);

        assertThat(charts.valueAt(Metric.GRANTS, millis(-5))).isEqualTo(20);
        assertThat(charts.valueAt(Metric.REFUSALS, millis(-5))).isEqualTo(2);
        assertThat(charts.valueAt(Metric.HELD, millis(-5))).isEqualTo(9);
        assertThat(charts.valueAt(Metric.GRANTS, millis(-3))).isNaN();
    }

    @Test
    void aTimeInWhichNoNodeServedIsUnknownAndNotZero() {
        scene.served(-600, -400);
        scene.served(-100, 0);

        LineChart chart = charts(OverviewRange.DAY).chart(Metric.GRANTS);

        assertThat(chart.fromMillis()).isEqualTo(millis(-1_440));
        assertThat(chart.samples().getFirst()).isEqualTo(new LineChart.Sample(millis(-600), 1));
        assertThat(chart.valueAt(millis(-250))).isNaN();
        assertThat(chart.valueAt(millis(-1))).isEqualTo(1);
    }

    @Test
    void minutesAndMarkersAreBothShownByTheWindowsClock() {
        scene.minute(-300, figures -> figures.setWaiters(7));
        scene.told.incident("payment:settle", State.ENDED, -300, -290);
        OverviewSnapshot ahead = scene.read().at(new ClockMapping(NOW.nowNanos(), millis(90)));

        JournalCharts charts = charts(ahead, Optional.of(ahead.state()), OverviewRange.DAY);

        assertThat(charts.untilMillis()).isEqualTo(millis(90));
        assertThat(charts.notes()).singleElement().matches(note -> note.marker().wallMillis() == millis(-210));
        assertThat(charts.chart(Metric.WAITING).valueAt(millis(-210))).isEqualTo(7);
        assertThat(charts.valueAt(Metric.WAITING, millis(-210))).isEqualTo(7);
    }

    @Test
    void incidentsReleasesRestartsAndNewLeadersAreMarkedButNotTheFirstStart() {
        scene.served(-3_000, 0);
        scene.node(-3_000, 0, NodeChange.NODE_CHANGE_STARTED);
        scene.node(-3_000, 0, NodeChange.NODE_CHANGE_LEADS);
        scene.told.incident("payment:settle", State.ENDED, -2_000, -1_990);
        scene.told.release("payment:settle", -1_991, "worker hung", true);
        scene.told.release("stock", -1_000, "not seen by a node", false);
        scene.node(-500, 1, NodeChange.NODE_CHANGE_LEADS);
        scene.node(-400, 0, NodeChange.NODE_CHANGE_STARTED);

        assertThat(charts(OverviewRange.WEEK).notes())
                .extracting(Note::symbol, note -> note.marker().wallMillis())
                .containsExactly(
                        tuple(MarkerSymbol.INCIDENT, millis(-2_000)),
                        tuple(MarkerSymbol.FORCED, millis(-1_991)),
                        tuple(MarkerSymbol.LEADER, millis(-500)),
                        tuple(MarkerSymbol.RESTART, millis(-400)));
        assertThat(charts(OverviewRange.DAY).legend().replace('\u00a0', ' '))
                .isEqualTo("Peaks of the last 24 hours   ◊ new leader   ↑ restart");
    }

    @Test
    void anEmptyRangeSaysWhy() {
        OverviewSnapshot old = new JournalScene(false).at(NOW);
        OverviewSnapshot loading = scene.at(NOW);

        assertThat(charts(old, Optional.of(old.state()), OverviewRange.DAY)
                        .placeholder()
                        .orElseThrow())
                .contains("only for the last hour");
        assertThat(charts(old, Optional.empty(), OverviewRange.DAY)
                        .placeholder()
                        .orElseThrow())
                .contains("recording");
        assertThat(charts(loading, Optional.of(loading.state()), OverviewRange.DAY)
                        .placeholder()
                        .orElseThrow())
                .contains("Loading");
        scene.served(-3_000, -2_000);
        assertThat(charts(OverviewRange.DAY).placeholder().orElseThrow()).contains("no figures for this range yet");
        assertThat(charts(OverviewRange.WEEK).placeholder()).isEmpty();
    }

    @Test
    void aWindowThatHasGoneBackChartsTheLiveJournalUpToItsMoment() {
        scene.served(-3_000, 0);
        ConsoleState live = scene.read().at(NOW).state();

        JournalCharts charts = charts(new JournalScene(true).at(later(-3_600)), Optional.of(live), OverviewRange.DAY);

        assertThat(charts.untilMillis()).isEqualTo(millis(-60));
        assertThat(charts.chart(Metric.HELD).samples()).hasSize(1_440);
    }

    @Test
    void chartsAreMadeOnTheWorkerOnceAMinuteAndOnlyForTheNewestRange() {
        scene.served(-10, 0);
        ConsoleState live = scene.read().at(NOW).state();
        Queue<Runnable> worker = new ArrayDeque<>();
        JournalChartsMaker maker = new JournalChartsMaker(() -> Optional.of(live), worker::add, Runnable::run);

        for (OverviewRange range : List.of(OverviewRange.MONTH, OverviewRange.WEEK, OverviewRange.DAY)) {
            maker.order(scene.at(NOW), range, made::add);
        }
        assertThat(made).isEmpty();
        worker.remove().run();
        worker.remove().run();
        assertThat(made).extracting(JournalCharts::span).containsExactly("Peaks of the last 24 hours");

        maker.order(scene.at(later(59)), OverviewRange.DAY, made::add);
        assertThat(worker).isEmpty();
        maker.order(scene.at(later(60)), OverviewRange.DAY, made::add);
        assertThat(worker).hasSize(1);
    }
}
