package io.ticketing.app.console.views.blocking.contention;

import static io.ticketing.app.operations.testing.Observed.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.console.kit.LiveRow;
import io.ticketing.app.console.testing.FakeInsights;
import io.ticketing.app.operations.analysis.InsightSnapshot;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.analysis.statistics.contention.ContentionStatistics;
import io.ticketing.app.operations.analysis.usage.KeyProfile;
import io.ticketing.app.operations.output.drawing.DrawingBuilder;
import io.ticketing.app.operations.output.drawing.DrawingElement;
import io.ticketing.app.operations.output.drawing.ThemeColour;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.output.export.ExportedText;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ContentionViewModelTest {
    private final FakeInsights insights = new FakeInsights();
    private final ContentionViewModel model = new ContentionViewModel(insights, NameTable.EMPTY);
    private final ContentionFormatter formatter = new ContentionFormatter(Texts.forPackageOf(ContentionView.class));
    private long now = 100 * SECOND;

    @BeforeEach
    void english() {
        Locale.setDefault(Locale.ENGLISH);
    }

    @Test
    void theKeyWithTheMostWaitersComesFirst() {
        show(statistics("a", 1, 0), statistics("b", 4, 0), statistics("c", 2, 0));
        assertThat(model.shown()).extracting(row -> row.value().key().text()).containsExactly("b", "c", "a");
    }

    @Test
    void aRowKeepsItsPositionWhileTheUserPointsAtIt() {
        show(statistics("a", 1, 0), statistics("b", 4, 0));
        LiveRow<ContentionStatistics> first = model.shown().getFirst();
        model.touch(now);
        show(statistics("a", 9, 0), statistics("b", 4, 0));
        assertThat(model.shown().getFirst()).isSameAs(first);
        now += 2 * SECOND;
        show(statistics("a", 10, 0), statistics("b", 4, 0));
        assertThat(model.shown().getFirst().value().key().text()).isEqualTo("a");
    }

    @Test
    void rowsAreExportedInTheirOrderAndAsAChart() {
        show(statistics("=a", 1, 0), statistics("b", 4, 0));
        List<ContentionStatistics> rows =
                model.shown().stream().map(LiveRow::value).toList();
        assertThat(ExportedText.csv(model.columns().sheet(rows, new ClockMapping(now, 0))))
                .satisfiesExactly(
                        names -> assertThat(names).startsWith("key,owner,connection,address,seconds,waiting,"),
                        first -> assertThat(first).startsWith("b,,,,60,4,"),
                        second -> assertThat(second).startsWith("'=a,,,,60,1,"));

        ContentionChart chart = new ContentionChart(model.columns(), LiveRow.values(model.shown()), now);
        DrawingBuilder builder = new DrawingBuilder(1_000, chart.height(12), 12);
        chart.draw(builder);
        assertThat(builder.build().elements())
                .filteredOn(DrawingElement.Text.class::isInstance)
                .extracting(element -> ((DrawingElement.Text) element).text())
                .contains("b", "=a");
        assertThat(builder.build().elements())
                .filteredOn(mark -> mark instanceof DrawingElement.Box box
                        && box.colour() == ThemeColour.TRACK
                        && box.opacity() == 1)
                .as("trends")
                .hasSize(2);
    }

    @Test
    void aTrendCanBeReadInNumbers() {
        assertThat(new ContentionFormatter(Texts.forPackageOf(ContentionView.class))
                        .trend(List.of(0, 3, 1200), TimeWindow.MINUTE))
                .isEqualTo("Peak number of waiters in each 5 s, oldest first:\n0 · 3 · 1,200");
    }

    @Test
    void statisticsForAnotherTimeWindowAreNotShown() {
        show(statistics("a", 1, 0));
        model.windowProperty().set(TimeWindow.HOUR);
        assertThat(insights.query().window()).isEqualTo(TimeWindow.HOUR);
        insights.setSnapshot(snapshot(TimeWindow.FIVE_MINUTES, statistics("b", 1, 0)));
        model.tick(now);
        assertThat(model.shown()).extracting(row -> row.value().key().text()).containsExactly("a");
        insights.setSnapshot(snapshot(TimeWindow.HOUR, statistics("b", 1, 0)));
        model.tick(now);
        assertThat(model.shown()).extracting(row -> row.value().key().text()).containsExactly("b");
    }

    @Test
    void sortingByARateReordersTheRows() {
        show(statistics("a", 1, 7), statistics("b", 4, 0));
        model.sortBy("TIME_OUTS", false);
        assertThat(model.shown().getFirst().value().key().text()).isEqualTo("a");
        model.sortBy("SUBJECT", false);
        assertThat(model.shown().getFirst().value().key().text()).isEqualTo("b");
    }

    @Test
    void zerosAreLeftBlank() {
        show(statistics("a", 0, 3));
        LiveRow<ContentionStatistics> row = model.shown().getFirst();
        assertThat(model.columns().get("WAITING").text(row.value(), now)).isEmpty();
        assertThat(model.columns().get("LONGEST").text(row.value(), now)).isEmpty();
        assertThat(model.columns().get("WAIT_P99").text(row.value(), now)).isEqualTo("250 ms");
        assertThat(model.columns().get("HOLD_P50").text(row.value(), now)).isEmpty();
        assertThat(model.columns().get("TIME_OUTS").text(row.value(), now)).isEqualTo("0.050");
    }

    @Test
    void aNoteListsWhatTheStatisticsOmit() {
        InsightSnapshot of = snapshot(TimeWindow.FIVE_MINUTES);
        assertThat(formatter.leftOut(of)).isEmpty();
        assertThat(formatter.leftOut(new InsightSnapshot(
                        0,
                        0,
                        of.query(),
                        List.of(),
                        9,
                        17,
                        new InsightSnapshot.LeftOut(1_200, 30, 4, 0),
                        of.graph(),
                        of.fairness(),
                        of.timeline(),
                        of.blockers(),
                        of.activity(),
                        of.heatMap(),
                        of.queue(),
                        List.of(),
                        List.of(),
                        KeyProfile.UNKNOWN,
                        Map.of(),
                        InsightSnapshot.NONE.diagnosis())))
                .isEqualTo("17 events missed, 1,200 quieter rows not shown, 30 waits not tracked, 4 holds not tracked");
    }

    private void show(ContentionStatistics... figures) {
        insights.setSnapshot(snapshot(model.windowProperty().get(), figures));
        model.tick(now);
    }

    private InsightSnapshot snapshot(TimeWindow window, ContentionStatistics... figures) {
        now += SECOND / 4;
        return FakeInsights.withStatistics(now, window, figures);
    }

    private ContentionStatistics statistics(String key, int waiting, long timeOuts) {

        return new ContentionStatistics(
                Key.of(key),
                waiting,
                now,
                1,
                200_000_000,
                250_000_000,
                0,
                0,
                0,
                timeOuts,
                0,
                0,
                0,
                60,
                List.of(0, waiting));
    }
}
