package io.ticketing.server.metrics;

import io.prometheus.metrics.instrumentation.jvm.JvmGarbageCollectorMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmMemoryMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmRuntimeInfoMetric;
import io.prometheus.metrics.instrumentation.jvm.JvmThreadsMetrics;
import io.prometheus.metrics.instrumentation.jvm.ProcessMetrics;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.ticketing.server.certificate.CertificateDates;
import io.ticketing.server.certificate.CertificateMonitor;
import io.ticketing.server.loop.Clocks;
import io.ticketing.server.observer.StatisticsSource;
import io.ticketing.server.raft.RaftNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * Builds a server's metrics and health results from periodically sampled values and from the JVM. It never waits for
 * the lock table's thread. This class is thread-safe.
 */
public final class ServerReport {
    final Sampler sampler;
    private final IntSupplier observers;
    private final Supplier<Optional<RaftNode>> log;
    private final CertificateMonitor expiry;
    private final BooleanSupplier areTokensStale;
    private final BooleanSupplier isJournalFailing;
    private final Clocks clocks;
    private final String version;
    private final long startedNanos;
    private final PrometheusRegistry jvm = new PrometheusRegistry();
    private volatile ServerPhase phase = ServerPhase.STARTING;

    /**
     * Creates a report. The suppliers are called on any thread; {@code log} supplies an empty value
     * unless a Raft log is open.
     */
    public ServerReport(
            StatisticsSource figures,
            IntSupplier observers,
            Supplier<Optional<RaftNode>> log,
            CertificateMonitor expiry,
            BooleanSupplier areTokensStale,
            BooleanSupplier isJournalFailing,
            Clocks clocks,
            String version) {
        this.sampler = new Sampler(figures);
        this.observers = observers;
        this.log = log;
        this.expiry = expiry;
        this.areTokensStale = areTokensStale;
        this.isJournalFailing = isJournalFailing;
        this.clocks = clocks;
        this.version = version;
        this.startedNanos = clocks.nanoTime().getAsLong();
        JvmMemoryMetrics.builder().register(jvm);
        JvmGarbageCollectorMetrics.builder().register(jvm);
        JvmThreadsMetrics.builder().register(jvm);
        JvmRuntimeInfoMetric.builder().register(jvm);
        ProcessMetrics.builder().register(jvm);
    }

    void setPhase(ServerPhase next) {
        phase = next;
    }

    Health live() {
        return HealthCheck.live(
                sampler.ageNanos().orElseGet(() -> clocks.nanoTime().getAsLong() - startedNanos));
    }

    Health ready() {
        return HealthCheck.ready(phase, live(), sampler.before(), sampler.newest())
                .and(HealthCheck.node(log.get().map(RaftNode::problems).orElse(List.of())))
                .and(HealthCheck.certificates(expiry.notices()))
                .and(HealthCheck.clientTokens(areTokensStale.getAsBoolean()))
                .and(HealthCheck.journal(isJournalFailing.getAsBoolean()));
    }

    MetricSnapshots metrics() {
        MetricsBuilder out = new MetricsBuilder();
        addServer(ready(), out);
        addCertificates(out);
        sampler.newest().ifPresent(sample -> {
            sample.locks().forEach(out::add);
            ClusterMetrics.addRaftState(sample.raftState(), out);
            long nowNanos = clocks.nanoTime().getAsLong();
            long startingNanos = phase == ServerPhase.STARTING ? nowNanos - startedNanos : 0;
            new StallMetrics(sample.raftState(), nowNanos - sample.atNanos(), startingNanos).addTo(out);
        });
        long wallMillis = clocks.wall().millis();
        log.get().ifPresent(node -> ClusterMetrics.addLog(node, wallMillis, out));
        LogMetrics.addTo(out);
        jvm.scrape().forEach(out::add);
        return new MetricSnapshots(out.all());
    }

    private void addServer(Health ready, MetricsBuilder out) {
        out.info("ticketing_build", "The server's version.", Labels.of("version", version));
        out.gauge("ticketing_live", "1 if the liveness check passes, otherwise 0.", live().isHealthy() ? 1 : 0);
        out.gauge("ticketing_ready", "1 if the readiness check passes, otherwise 0.", ready.isHealthy() ? 1 : 0);
        out.gauge(
                "ticketing_warnings",
                "How many warnings /health/ready lists.",
                ready.warnings().size());
        out.gauge("ticketing_observers", "Observers that are connected to this server.", observers.getAsInt());
        out.gauge(
                "ticketing_sample_age_seconds",
                "The time since the lock loop was last sampled. It is normally sampled once a second.",
                sampler.ageNanos().map(nanos -> nanos / 1e9).orElse(Double.NaN));
    }

    private void addCertificates(MetricsBuilder out) {
        // Labels must be unique, but private certificate authorities often reuse subjects and serial numbers.
        Map<Labels, Long> ends = new HashMap<>();
        for (CertificateDates one : expiry.dates()) {
            Labels labels = Labels.of(
                    "use", MetricsBuilder.labelValue(one.use()), "subject", one.subject(), "serial", one.serial());
            ends.merge(labels, one.end().getEpochSecond(), Math::min);
        }
        if (!ends.isEmpty()) {
            out.gauge(
                    "ticketing_certificate_expiry_timestamp_seconds",
                    "When a certificate in use expires, as a Unix timestamp.",
                    ends);
        }
    }
}
