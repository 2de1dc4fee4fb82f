package io.ticketing.app.console.views.contention.accounts;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.analysis.statistics.contention.ContentionStatistics;
import io.ticketing.app.operations.output.drawing.DrawingBuilder;
import io.ticketing.app.operations.output.drawing.DrawingElement;
import io.ticketing.app.operations.output.drawing.ThemeColour;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.output.export.ExportedText;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ContentionColumnsTest {
    private final ContentionColumns columns = new ContentionColumns(NameTable.EMPTY, () -> TimeWindow.MINUTE);

    @BeforeEach
    void english() {
        Locale.setDefault(Locale.ENGLISH);
    }

    @Test
    void rowsAreExportedAsATableAndAsAChart() {
        List<ContentionStatistics> rows = Stream.of(statistics("=a", 1, 0), statistics("b", 4, 0))
                .sorted(ContentionColumns.WORST_FIRST)
                .toList();

        assertThat(ExportedText.csv(columns.sheet(rows, new ClockMapping(0, 0))))
                .satisfiesExactly(
                        names -> assertThat(names).startsWith("key,owner,connection,address,seconds,waiting,"),
                        first -> assertThat(first).startsWith("b,,,,60,4,"),
                        second -> assertThat(second).startsWith("'=a,,,,60,1,"));
        ContentionChart chart = new ContentionChart(columns, rows, 0);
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
        assertThat(columns.get("TREND").hint().orElseThrow().apply(statistics("a", 1_200, 0)))
                .isEqualTo("Peak number of waiters in each 5 s, oldest first:\n0 · 1,200");
    }

    @Test
    void zerosAreLeftBlank() {
        ContentionStatistics row = statistics("a", 0, 3);

        assertThat(Stream.of("WAITING", "LONGEST", "WAIT_P99", "HOLD_P50", "TIME_OUTS")
                        .map(id -> columns.get(id).text(row, 0)))
                .containsExactly("", "", "250 ms", "", "0.050");
    }

    private static ContentionStatistics statistics(String key, int waiting, long timeouts) {
        return new ContentionStatistics(
                Key.of(key),
                new KeyPattern(key),
                waiting,
                0,
                1,
                200_000_000,
                250_000_000,
                0,
                0,
                0,
                timeouts,
                0,
                0,
                0,
                60,
                List.of(0, waiting));
    }
}
