package io.ticketing.benchmarks.console;

import io.ticketing.app.operations.analysis.InsightSnapshot;
import io.ticketing.app.operations.analysis.InsightSource;
import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.statistics.pattern.PatternSummary;
import java.util.Locale;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Measures whether the console's diagnosis keeps up: how many events it processes and misses, and how old its results
 * get.
 */
final class DiagnosisMeter {
    private static final double SECOND = 1e9;
    private static final long POLL_MILLIS = 50;

    private final InsightSource source;
    private final InsightSnapshot first;
    private final AtomicLong oldestNanos = new AtomicLong();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().factory());

    /** Starts measuring. */
    DiagnosisMeter(InsightSource source) {
        this.source = source;
        this.first = source.newest();
        var _ = timer.scheduleAtFixedRate(this::poll, 0, POLL_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void poll() {
        oldestNanos.accumulateAndGet(
                System.nanoTime() - source.newest().diagnosis().scope().toNanos(), Math::max);
    }

    /** Formats the results since this object was created. */
    String report() {
        InsightSnapshot last = source.newest();
        Diagnosis diagnosis = last.diagnosis();
        return String.format(
                Locale.ROOT,
                "diagnosis: %,d keys, %,.0f events a second, %,d missed; its findings were at most %.1f s old, and are %s (%s)",
                last.patterns().stream().mapToInt(PatternSummary::held).sum(),
                (last.events() - first.events()) * SECOND / (last.atNanos() - first.atNanos()),
                last.missed() - first.missed(),
                oldestNanos.get() / SECOND,
                diagnosis.active().stream()
                        .map(finding -> finding.kind().id() + " " + finding.subject())
                        .toList(),
                diagnosis.scope().observationState());
    }
}
