package io.ticketing.server.metrics;

import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot.InfoDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Collects Prometheus metrics with one call per metric, which keeps their definitions readable. This class is not
 * thread-safe.
 */
public final class MetricsBuilder {
    private final List<MetricSnapshot> all = new ArrayList<>();

    public List<MetricSnapshot> all() {
        return List.copyOf(all);
    }

    public void add(MetricSnapshot metric) {
        all.add(metric);
    }

    public void counter(String name, String help, Number value) {
        counter(name, help, Map.of(Labels.EMPTY, value));
    }

    public void counter(String name, String help, Map<Labels, ? extends Number> values) {
        CounterSnapshot.Builder metric = CounterSnapshot.builder().name(name).help(help);
        values.forEach((labels, value) -> metric.dataPoint(CounterDataPointSnapshot.builder()
                .labels(labels)
                .value(value.doubleValue())
                .build()));
        add(metric.build());
    }

    public void gauge(String name, String help, Number value) {
        gauge(name, help, Map.of(Labels.EMPTY, value));
    }

    public void gauge(String name, String help, Map<Labels, ? extends Number> values) {
        GaugeSnapshot.Builder metric = GaugeSnapshot.builder().name(name).help(help);
        values.forEach((labels, value) -> metric.dataPoint(GaugeDataPointSnapshot.builder()
                .labels(labels)
                .value(value.doubleValue())
                .build()));
        add(metric.build());
    }

    void histogram(String name, String help, DurationHistogram histogram) {
        add(HistogramSnapshot.builder()
                .name(name)
                .help(help)
                .dataPoint(histogram.snapshot())
                .build());
    }

    void info(String name, String help, Labels labels) {
        InfoDataPointSnapshot point =
                InfoDataPointSnapshot.builder().labels(labels).build();
        add(InfoSnapshot.builder().name(name).help(help).dataPoint(point).build());
    }

    /** Returns one data point per item, labelled with the item's name. */
    static <T> Map<Labels, Number> by(String label, List<T> items, Function<T, ?> name, Function<T, Number> value) {
        return items.stream()
                .collect(Collectors.toMap(item -> Labels.of(label, String.valueOf(name.apply(item))), value));
    }

    /** Formats an enum constant as a label value, such as "waiters_per_key". */
    static String labelValue(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }
}
