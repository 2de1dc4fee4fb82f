package io.ticketing.app.operations.analysis.findings.stored;

import io.ticketing.app.operations.analysis.findings.EvidenceChart;
import io.ticketing.app.operations.analysis.series.Series;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.observer.proto.StoredChart;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Converts the chart of a finding to the form of the journal and back. This class is thread-safe.
 *
 * @param clock converts between the server's wall clock and the local monotonic clock
 */
record ChartCodec(ClockMapping clock) {
    /** A finding's chart is far smaller than this. */
    private static final int MAX_SLOTS = 10_000;

    StoredChart encode(EvidenceChart chart) {
        Series series = chart.series();
        StoredChart.Builder stored = StoredChart.newBuilder()
                .setMetric(nameOf(chart.metric()))
                .setFromMillis(clock.wallMillisAt(series.fromNanos()))
                .setSlotNanos(series.slotNanos());
        series.values().forEach(value -> stored.addValues(value.floatValue()));
        chart.reference().ifPresent(stored::setReference);
        return stored.build();
    }

    /** Returns empty if this version does not know the metric, or the chart cannot be drawn. */
    Optional<EvidenceChart> decode(StoredChart stored) {
        if (stored.getValuesCount() == 0
                || stored.getValuesCount() > MAX_SLOTS
                || stored.getSlotNanos() <= 0
                || stored.getSlotNanos() > TimeUnit.DAYS.toNanos(1)) {
            return Optional.empty();
        }
        Series series = new Series(
                clock.nanosAt(stored.getFromMillis()),
                stored.getSlotNanos(),
                stored.getValuesList().stream()
                        .map(value -> Float.isFinite(value) && value >= 0 ? value.doubleValue() : Double.NaN)
                        .toList());
        OptionalDouble reference = stored.hasReference() && Double.isFinite(stored.getReference())
                ? OptionalDouble.of(stored.getReference())
                : OptionalDouble.empty();
        return Stream.of(EvidenceChart.Metric.values())
                .filter(metric -> nameOf(metric).equals(stored.getMetric()))
                .findFirst()
                .map(metric -> new EvidenceChart(metric, series, reference));
    }

    private static String nameOf(EvidenceChart.Metric metric) {
        return metric.name().toLowerCase(Locale.ROOT);
    }
}
