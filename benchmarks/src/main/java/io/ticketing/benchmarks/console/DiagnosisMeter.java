package io.ticketing.benchmarks.console;

import io.ticketing.app.diagnosis.Diagnosis;
import io.ticketing.app.insight.InsightSnapshot;
import io.ticketing.app.insight.Insights;
import io.ticketing.app.insight.pattern.PatternFigures;
import java.util.Locale;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Measures whether a console's diagnosis keeps up: how many events it processes and misses, and how old its findings
 * get.
 */
final class DiagnosisMeter {
    private static final double SECOND = 1e9;
    private static final long POLL_MILLIS = 50;

    private final Insights insights;
    private final InsightSnapshot first;
    private final AtomicLong oldestNanos = new AtomicLong();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().factory());

    /** Starts measuring. */
    DiagnosisMeter(Insights insights) {
        this.insights = insights;
        this.first = insights.newest();
        var _ = timer.scheduleAtFixedRate(this::poll, 0, POLL_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void poll() {
        oldestNanos.accumulateAndGet(
                System.nanoTime() - insights.newest().diagnosis().scope().heardNanos(), Math::max);
    }

    /** Formats the results since this object was created. */
    String report() {
        InsightSnapshot last = insights.newest();
        Diagnosis diagnosis = last.diagnosis();
        return String.format(
                Locale.ROOT,
                "diagnosis: %,d keys, %,.0f events a second, %,d missed; its findings were at most %.1f s old, and are %s (%s)",
                last.patterns().stream().mapToInt(PatternFigures::held).sum(),
                (last.events() - first.events()) * SECOND / (last.atNanos() - first.atNanos()),
                last.missed() - first.missed(),
                oldestNanos.get() / SECOND,
                diagnosis.standing().stream()
                        .map(finding -> finding.kind().id() + " " + finding.subject())
                        .toList(),
                diagnosis.scope().sight());
    }
}
