package io.ticketing.server.metrics;

import static io.ticketing.server.metrics.Families.gauge;
import static io.ticketing.server.metrics.Families.info;

import io.prometheus.metrics.instrumentation.jvm.JvmGarbageCollectorMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmMemoryMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmRuntimeInfoMetric;
import io.prometheus.metrics.instrumentation.jvm.JvmThreadsMetrics;
import io.prometheus.metrics.instrumentation.jvm.ProcessMetrics;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.ticketing.server.expiry.ExpiryWatch;
import io.ticketing.server.loop.Clocks;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** All that a server can tell of how it does, from samples and from the JVM: never from the lock loop. Thread-safe. */
final class ServerReport {
    private final Sampler sampler;
    private final IntSupplier observers;
    private final Supplier<Optional<LogFacts>> log;
    private final ExpiryWatch expiry;
    private final Clocks clocks;
    private final String version;
    private final long startedNanos;
    private final PrometheusRegistry jvm = new PrometheusRegistry();
    private volatile ServerPhase phase = ServerPhase.STARTING;

    ServerReport(
            Sampler sampler,
            IntSupplier observers,
            Supplier<Optional<LogFacts>> log,
            ExpiryWatch expiry,
            Clocks clocks,
            String version) {
        this.sampler = sampler;
        this.observers = observers;
        this.log = log;
        this.expiry = expiry;
        this.clocks = clocks;
        this.version = version;
        this.startedNanos = clocks.nanoTime().getAsLong();
        JvmMemoryMetrics.builder().register(jvm);
        JvmGarbageCollectorMetrics.builder().register(jvm);
        JvmThreadsMetrics.builder().register(jvm);
        JvmRuntimeInfoMetric.builder().register(jvm);
        ProcessMetrics.builder().register(jvm);
    }

    void become(ServerPhase next) {
        phase = next;
    }

    Health live() {
        return HealthCheck.live(
                sampler.ageNanos().orElseGet(() -> clocks.nanoTime().getAsLong() - startedNanos));
    }

    Health ready() {
        return HealthCheck.ready(phase, live(), sampler.before(), sampler.newest())
                .and(HealthCheck.node(log.get().map(LogFacts::findings).orElse(List.of())))
                .and(HealthCheck.certificates(expiry.notices()));
    }

    MetricSnapshots metrics() {
        List<MetricSnapshot> all = Stream.of(
                        own(),
                        CertificateMetrics.of(expiry.dates()),
                        sampler.newest().stream().flatMap(this::sampled),
                        jvm.scrape().stream())
                .flatMap(Function.identity())
                .toList();
        return new MetricSnapshots(all);
    }

    private Stream<MetricSnapshot> own() {
        return Stream.of(
                info("ticketing_build", "The server's version.", Labels.of("version", version)),
                gauge("ticketing_live", "1 while the server lives.", live().isWell() ? 1 : 0),
                gauge("ticketing_ready", "1 while the server is ready.", ready().isWell() ? 1 : 0),
                gauge(
                        "ticketing_warnings",
                        "How many warnings /health/ready lists.",
                        ready().warnings().size()),
                gauge("ticketing_observers", "Observers that look at this server.", observers.getAsInt()),
                gauge(
                        "ticketing_sample_age_seconds",
                        "How long ago the lock loop was read; it is once a second.",
                        sampler.ageNanos().map(nanos -> nanos / 1e9).orElse(Double.NaN)));
    }

    private Stream<MetricSnapshot> sampled(Sample sample) {
        return Stream.concat(
                LockMetrics.of(sample),
                ClusterMetrics.of(sample.place(), log.get(), clocks.wall().millis()));
    }
}
