package io.ticketing.app.console.views.overview;

import io.ticketing.app.console.views.overview.ActivityCharts.Metric;
import io.ticketing.app.console.views.overview.ActivityCharts.Note;
import io.ticketing.app.operations.output.drawing.LineChart;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.ConsoleState;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The overview's charts of a day, a week or a month, from the minutes of the server's journal. They end with the last
 * whole minute. Instances are immutable. Create them off the JavaFX thread.
 */
final class JournalCharts implements RangeCharts {
    /** A day has a point for each minute. No chart is wide enough to show more. */
    private static final int POINTS = 1_440;

    private final Texts texts = Texts.forPackageOf(JournalCharts.class);
    private final OverviewRange range;
    private final MinuteFigures minutes;
    private final String whyEmpty;
    /** How far the window's wall clock is ahead of the server's. */
    private final long offsetMillis;

    private final long untilMillis;
    private final List<Note> notes;
    private final Map<Metric, LineChart> charts = new EnumMap<>(Metric.class);

    /**
     * Thins the minutes, and collects the markers.
     *
     * @param server the state whose journal has the minutes
     * @param whyEmpty the sentence that is shown if the range has no minute
     */
    JournalCharts(
            OverviewSnapshot snapshot,
            ConsoleState server,
            OverviewRange range,
            MinuteFigures minutes,
            String whyEmpty) {
        this.range = range;
        this.minutes = minutes;
        this.whyEmpty = whyEmpty;
        ClockMapping now = snapshot.now();
        long serverMillis = server.journal().hasClock()
                ? server.journal().clock().wallMillisAt(now.nowNanos())
                : now.nowWallMillis();
        // The server's clock is only known to about a second, and with equal clocks a minute should begin at :00.
        this.offsetMillis = Math.round((now.nowWallMillis() - serverMillis) / 1e3) * 1_000;
        long end = MinuteFigures.startOf(serverMillis);
        long length = range.length().toMillis();
        this.untilMillis = end + offsetMillis;
        this.notes = new JournalNotes(snapshot, server, minutes, this::time).since(fromMillis());
        List<LineChart.Marker> markers = notes.stream()
                .map(note -> note.marker().within(fromMillis(), untilMillis))
                .toList();
        List<String> signs = notes.stream()
                .map(Note::symbol)
                .distinct()
                .sorted()
                .map(MarkerSymbol::shape)
                .toList();
        for (Metric metric : Metric.values()) {
            List<LineChart.Sample> samples = minutes.peaks(metric, end - length, end, length / POINTS).stream()
                    .map(peak -> new LineChart.Sample(peak.wallMillis() + offsetMillis, peak.value()))
                    .toList();
            // Lanes take their room from the curve, so only the first chart has them all.
            List<String> lanes =
                    metric == Metric.WAITING ? signs : signs.stream().limit(1).toList();
            charts.put(
                    metric,
                    metric.chart(samples, fromMillis(), untilMillis, markers).withLanes(lanes));
        }
    }

    @Override
    public long fromMillis() {
        return untilMillis - range.length().toMillis();
    }

    @Override
    public long untilMillis() {
        return untilMillis;
    }

    @Override
    public LineChart chart(Metric metric) {
        return Objects.requireNonNull(charts.get(metric));
    }

    @Override
    public double valueAt(Metric metric, long wallMillis) {
        return minutes.valueAt(metric, wallMillis - offsetMillis);
    }

    @Override
    public List<Note> notes() {
        return notes;
    }

    @Override
    public Optional<String> placeholder() {
        return Optional.of(whyEmpty).filter(_ -> chart(Metric.WAITING).samples().isEmpty());
    }

    @Override
    public String span() {
        return texts.text("legend." + range);
    }

    @Override
    public Heading heading(Metric metric) {
        double peak = chart(metric).samples().stream()
                .mapToDouble(LineChart.Sample::value)
                .filter(Double::isFinite)
                .max()
                .orElse(Double.NaN);
        return new Heading(peak, texts.text("figure.peak"));
    }

    @Override
    public String time(long wallMillis) {
        return Formats.dateTime(Instant.ofEpochMilli(wallMillis));
    }
}
