package io.ticketing.app.console.views.overview;

import io.ticketing.app.console.kit.Charts;
import io.ticketing.app.console.views.overview.ActivityCharts.Metric;
import io.ticketing.app.console.views.overview.ActivityCharts.Note;
import io.ticketing.app.operations.output.drawing.Drawing;
import io.ticketing.app.operations.output.drawing.DrawingBuilder;
import io.ticketing.app.operations.output.drawing.DrawingElement;
import io.ticketing.app.operations.output.drawing.LineChart;
import io.ticketing.app.operations.output.drawing.ThemeColour;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The overview's five charts for one {@link OverviewRange}. Times are milliseconds since 1970 on the window's wall
 * clock. Instances are immutable.
 */
public sealed interface RangeCharts permits ActivityCharts, JournalCharts {
    long fromMillis();

    long untilMillis();

    /** Returns the chart of a metric, including the markers. */
    LineChart chart(Metric metric);

    /** Returns what a metric was at this time, or NaN if that is unknown. */
    double valueAt(Metric metric, long wallMillis);

    /** Returns what heads a chart while no moment is chosen. */
    Heading heading(Metric metric);

    /** A figure, and a word that says what kind of figure it is, or an empty string. */
    record Heading(double value, String word) {}

    /** Returns the markers, oldest first. */
    List<Note> notes();

    /** Returns the text that stands in place of the axes while there is nothing to draw. */
    Optional<String> placeholder();

    /** Says how far back the charts reach. */
    String span();

    /** Formats a time within the charts. */
    String time(long wallMillis);

    /** Returns the legend, which gives the time span of the charts and explains their markers. */
    default String legend() {
        Stream<String> signs =
                notes().stream().map(Note::symbol).distinct().sorted().map(MarkerSymbol::explained);
        return Stream.concat(Stream.of(span()), signs).collect(Collectors.joining("   "));
    }

    /** Returns the nearest of the wanted markers that is drawn at most this far from a time. */
    default Optional<Note> noteNear(long wallMillis, long radiusMillis, Predicate<LineChart.Marker> isWanted) {
        long from = fromMillis();
        long until = untilMillis();
        ToLongFunction<Note> distance =
                note -> Math.abs(Math.clamp(note.marker().wallMillis(), from, until) - wallMillis);
        return notes().stream()
                .filter(note -> isWanted.test(note.marker()))
                .min(Comparator.comparingLong(distance))
                .filter(note -> distance.applyAsLong(note) <= radiusMillis);
    }

    /** Draws a metric's chart, or else the placeholder, because empty axes would look like a measured zero. */
    default void draw(Metric metric, DrawingBuilder builder) {
        placeholder()
                .ifPresentOrElse(
                        text -> builder.add(new DrawingElement.CentredText(
                                builder.width() / 2,
                                builder.height() / 2,
                                text,
                                ThemeColour.MUTED,
                                builder.em(),
                                false)),
                        () -> chart(metric).draw(builder));
    }

    /** Returns all charts stacked vertically, for export. */
    default Drawing drawing() {
        double title = 2 * Charts.EM;
        double each = 14 * Charts.EM;
        double height = Metric.values().length * each;
        return Charts.over(legend(), fromMillis(), untilMillis(), Charts.WIDTH, height, page -> {
            double top = 0;
            for (Metric metric : Metric.values()) {
                DrawingBuilder builder = new DrawingBuilder(page.width(), each - title, page.em());
                draw(metric, builder);
                page.text(0, top + title / 2, metric.title(), ThemeColour.TEXT);
                page.put(builder.build(), 0, top + title);
                top += each;
            }
        });
    }
}
