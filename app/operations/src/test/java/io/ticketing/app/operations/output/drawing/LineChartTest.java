package io.ticketing.app.operations.output.drawing;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LineChartTest {
    private static final long HOUR = 3_600_000;
    private final DrawingBuilder builder = new DrawingBuilder(438, 131, 10);

    private LineChart draw(IntFunction<Double> bySecond, LineChart.Marker... markers) {
        List<LineChart.Sample> samples = IntStream.rangeClosed(0, 3_600)
                .mapToObj(second -> new LineChart.Sample(second * 1_000L, bySecond.apply(second)))
                .toList();
        LineChart chart = new LineChart(samples, 0, HOUR, ThemeColour.WAITING, List.of(markers));
        chart.draw(builder);
        return chart;
    }

    private <M> Stream<M> marks(Class<M> kind) {
        return builder.build().elements().stream().filter(kind::isInstance).map(kind::cast);
    }

    private Stream<DrawingElement.Line> line() {
        return marks(DrawingElement.Line.class).filter(line -> line.colour() == ThemeColour.WAITING);
    }

    @Test
    void aPeakOfOneSecondSurvivesInAnHourOnFewPixels() {
        LineChart chart = draw(second -> second == 1_801 ? 4_000.0 : 0);

        assertThat(line()).as("level, up, down and level").hasSize(4);
        assertThat(line().filter(part -> part.toY() == 14).map(part -> chart.millisAt(builder, part.toX())))
                .containsExactly(HOUR / 2);
        assertThat(marks(DrawingElement.Text.class).map(DrawingElement.Text::text))
                .startsWith("0", "2k", "4k");
    }

    @Test
    void aValueBetweenTwoGapsIsDrawn() {
        draw(second -> second == 1_801 ? 4.0 : Double.NaN);

        assertThat(marks(DrawingElement.Box.class))
                .singleElement()
                .matches(box -> box.colour() == ThemeColour.WAITING && box.y() < 15);
    }

    @Test
    void thePeakNearATimeIsTheHighestSampleAndThenTheNearest() {
        LineChart chart = draw(second -> second == 100 ? 9.0 : second > 3_000 ? Double.NaN : 1);

        assertThat(chart.peakNear(109_000, 10_000)).hasValue(100_000);
        assertThat(chart.peakNear(111_200, 10_000)).hasValue(111_000);
        assertThat(chart.peakNear(HOUR, 10_000)).isEmpty();
    }

    @Test
    void ticksOfDaysStayAtLocalMidnightWhenTheClocksChange() {
        ZoneId berlin = ZoneId.of("Europe/Berlin");
        long from = Instant.parse("2026-03-27T12:00:00Z").toEpochMilli();

        assertThat(Ticks.ofCalendar(from, from + 72 * HOUR, 3, berlin))
                .extracting(tick -> Instant.ofEpochMilli(tick.wallMillis()).toString())
                .containsExactly("2026-03-27T23:00:00Z", "2026-03-28T23:00:00Z", "2026-03-29T22:00:00Z");
    }

    @Test
    void anAxisOfADayOrMoreHasADateAtEveryWidth() {
        for (int days : new int[] {1, 7, 30}) {
            for (int width = 200; width < 1_200; width += 50) {
                DrawingBuilder sized = new DrawingBuilder(width, 131, 10);
                long from = (500_000 + width) * HOUR;
                new LineChart(List.of(), from, from + days * 24L * HOUR, ThemeColour.WAITING, List.of()).draw(sized);

                assertThat(sized.build().elements())
                        .as("%d days, width %d", days, width)
                        .anyMatch(element -> element instanceof DrawingElement.Text label
                                && label.text().matches("202.-..-.."));
            }
        }
    }

    @Test
    void timeLabelsOverlapAtNoWidth() {
        for (int width = 200; width < 500; width++) {
            DrawingBuilder narrow = new DrawingBuilder(width, 131, 10);
            new LineChart(List.of(new LineChart.Sample(0, 1)), 0, 60_000, ThemeColour.WAITING, List.of()).draw(narrow);

            List<Double> edges = narrow.build().elements().stream()
                    .flatMap(element -> element instanceof DrawingElement.Text label
                                    && label.text().contains(":")
                            ? Stream.of(label.x(), label.x() + narrow.widthOf(label.text()))
                            : Stream.empty())
                    .toList();
            assertThat(edges).as("width %d", width).isNotEmpty().isSorted();
        }
    }

    @Test
    void unknownValuesLeaveAGapInTheLine() {
        LineChart chart = draw(second -> second > 900 && second < 2_700 ? Double.NaN : 3);

        assertThat(line()).hasSize(2).allMatch(part -> part.toX() <= 132 || part.fromX() >= 332);
        assertThat(chart.valueAt(HOUR / 2)).isNaN();
        assertThat(chart.valueAt(HOUR)).isEqualTo(3);
    }

    @Test
    void outOfRangeMarkersAndOverlappingDuplicatesAreOmitted() {
        draw(
                _ -> 0.0,
                new LineChart.Marker(-1, "a", ThemeColour.ALARM),
                new LineChart.Marker(5, "b", ThemeColour.ALARM),
                new LineChart.Marker(6, "b", ThemeColour.ALARM),
                new LineChart.Marker(7, "c", ThemeColour.ALARM));

        assertThat(marks(DrawingElement.Text.class)
                        .filter(text -> text.colour() == ThemeColour.ALARM)
                        .map(DrawingElement.Text::text))
                .containsExactlyInAnyOrder("b", "c");
        List<Double> lefts = marks(DrawingElement.Text.class)
                .filter(text -> text.colour() == ThemeColour.ALARM)
                .map(DrawingElement.Text::x)
                .sorted()
                .toList();
        assertThat(lefts.getLast() - lefts.getFirst()).isGreaterThan(builder.widthOf("b"));
    }

    @Test
    void aThousandMarkersInLanesCoverNothingAndArePointedAtOnlyThere() {
        List<LineChart.Marker> markers = IntStream.range(0, 1_000)
                .mapToObj(i -> new LineChart.Marker(i * 3_600L, i % 2 == 0 ? "a" : "b", ThemeColour.ALARM))
                .toList();
        LineChart chart = new LineChart(
                        List.of(new LineChart.Sample(0, 4), new LineChart.Sample(HOUR, 4)),
                        0,
                        HOUR,
                        ThemeColour.WAITING,
                        markers)
                .withLanes(List.of("a", "b"));
        chart.draw(builder);

        double top = line().findFirst().orElseThrow().toY();
        assertThat(marks(DrawingElement.Box.class).filter(box -> box.colour() == ThemeColour.ALARM))
                .hasSizeBetween(200, 300)
                .allMatch(bar -> bar.y() + bar.height() < top);
        assertThat(Stream.of(4.0, 13.0, 60.0).map(y -> chart.isDrawnAt(markers.get(1), builder, y)))
                .containsExactly(false, true, false);
    }
}
