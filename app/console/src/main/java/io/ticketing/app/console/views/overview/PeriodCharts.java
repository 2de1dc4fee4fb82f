package io.ticketing.app.console.views.overview;

import io.ticketing.app.console.views.overview.ActivityCharts.Metric;
import io.ticketing.app.operations.output.drawing.LineChart;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.recording.replay.RecordingCoverage.Period;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.observer.proto.JournalEntry;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The server's activity in a period of the window's wall clock. Instances are immutable. Create them off the JavaFX thread. */
public final class PeriodCharts {
    private final Function<Metric, List<LineChart.Sample>> samples;
    private final Period period;
    private final boolean isOfMinutes;

    private PeriodCharts(Function<Metric, List<LineChart.Sample>> samples, Period period, boolean isOfMinutes) {
        this.samples = samples;
        this.period = period;
        this.isOfMinutes = isOfMinutes;
    }

    /**
     * Returns the charts from the window's analysis, unless the journal's minutes have more of the trouble's beginning. Returns
     * empty if neither has any of its time.
     *
     * @param shown the period of the charts, which contains {@code trouble}
     */
    public static Optional<PeriodCharts> of(OverviewSnapshot snapshot, Journal journal, Period shown, Period trouble) {
        ActivityCharts activity = new ActivityCharts(snapshot);
        PeriodCharts analysed =
                new PeriodCharts(metric -> activity.chart(metric).samples(), shown, false);
        PeriodCharts minutes = ofMinutes(journal, snapshot.now(), shown);
        // The analysis has finer values, so it gives way only if the minutes begin clearly earlier.
        long enoughMillis = Math.max(trouble.fromMillis(), minutes.firstMillis() + MinuteFigures.MINUTE_MILLIS);
        return (analysed.firstMillis() <= enoughMillis ? Stream.of(analysed, minutes) : Stream.of(minutes, analysed))
                .filter(charts -> charts.known().count() > 1 && charts.firstMillis() <= trouble.toMillis())
                .findFirst();
    }

    private static PeriodCharts ofMinutes(Journal journal, ClockMapping now, Period shown) {
        MinuteFigures minutes =
                new MinuteFigures(journal.of(JournalEntry.KindCase.MINUTE).values());
        long aheadMillis =
                journal.hasClock() ? now.nowWallMillis() - journal.clock().wallMillisAt(now.nowNanos()) : 0;
        long minute = MinuteFigures.MINUTE_MILLIS;
        long fromMillis = MinuteFigures.startOf(shown.fromMillis() - aheadMillis);
        long untilMillis = MinuteFigures.startOf(shown.toMillis() - aheadMillis);
        return new PeriodCharts(
                metric -> minutes.peaks(metric, fromMillis, untilMillis, minute).stream()
                        .map(peak -> new LineChart.Sample(peak.wallMillis() + aheadMillis + minute / 2, peak.value()))
                        .toList(),
                shown,
                true);
    }

    private LongStream known() {
        return samples.apply(Metric.WAITING).stream()
                .filter(sample -> !Double.isNaN(sample.value()))
                .mapToLong(LineChart.Sample::wallMillis)
                .filter(millis -> millis >= period.fromMillis() && millis <= period.toMillis());
    }

    /** Returns the time of the first value, or the end of the period if there is none. */
    public long firstMillis() {
        return known().findFirst().orElse(period.toMillis());
    }

    /** Returns whether the values are the journal's, which has one for each minute. */
    public boolean isOfMinutes() {
        return isOfMinutes;
    }

    /** Returns a chart that begins with the first value. */
    public LineChart chart(Metric metric, List<LineChart.Marker> markers) {
        return metric.chart(samples.apply(metric), firstMillis(), period.toMillis(), markers);
    }
}
