package io.ticketing.app.diagnosis;

import io.ticketing.app.insight.client.Client;
import io.ticketing.app.insight.locks.LateRelease;
import io.ticketing.app.insight.pattern.KeyPattern;
import io.ticketing.app.insight.pattern.LeaseFit;
import io.ticketing.app.insight.pattern.PatternFigures;
import io.ticketing.app.insight.pattern.PatternHistory;
import io.ticketing.app.insight.pattern.PatternStatistics;
import io.ticketing.app.insight.series.TimeWindow;
import io.ticketing.app.state.BoundedMap;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;

/**
 * Finds patterns whose holders release after their lease has ended. It also reports a notice for patterns whose holds
 * come close to the lease.
 */
final class LeaseOverrunCheck implements Check {
    /** An episode ends when there has been no late release for this long. */
    private static final long QUIET_NANOS = 120 * SECOND;

    private static final int MAX_PATTERNS = 500;
    private static final int MAX_CLIENTS = 20;

    private final PatternStatistics patterns;
    private final Map<KeyPattern, Overruns> byPattern = new BoundedMap<>(MAX_PATTERNS, false);

    private static final class Overruns {
        final LateRelease first;
        final Set<Client> clients = Collections.newSetFromMap(new BoundedMap<>(MAX_CLIENTS, false));
        LateRelease last;
        boolean hadOverlap;

        Overruns(LateRelease first) {
            this.first = first;
            this.last = first;
        }
    }

    private record Near(KeyPattern pattern) {}

    LeaseOverrunCheck(PatternStatistics patterns) {
        this.patterns = patterns;
    }

    @Override
    public FindingKind kind() {
        return FindingKind.LEASE_OVERRUN;
    }

    @Override
    public void releasedLate(LateRelease release) {
        Overruns overruns = byPattern.compute(
                patterns.of(release.key()).pattern(),
                (_, known) -> known == null || release.releasedNanos() - known.last.releasedNanos() > QUIET_NANOS
                        ? new Overruns(release)
                        : known);
        overruns.last = release;
        overruns.clients.add(release.client());
        overruns.hadOverlap |= release.wasTakenOver();
    }

    @Override
    public void examine(Examination now) {
        byPattern
                .entrySet()
                .removeIf(each -> now.nanos() - each.getValue().last.releasedNanos() > QUIET_NANOS
                        || !patterns.of(each.getValue().last.key()).pattern().equals(each.getKey()));
        byPattern.values().forEach(overruns -> report(overruns, now));
        for (PatternHistory history : patterns.all()) {
            if (history.lastTightNanos() > now.nanos() - QUIET_NANOS && !byPattern.containsKey(history.pattern())) {
                noticeIfTight(history, now);
            }
        }
    }

    private void report(Overruns overruns, Examination now) {
        PatternHistory history = patterns.of(overruns.last.key());
        PatternFigures figures = history.figures(TimeWindow.FIVE_MINUTES, now.nanos());
        long leaseNanos = overruns.last.leaseNanos();
        Severity severity = overruns.hadOverlap ? Severity.CRITICAL : Severity.WARNING;
        Symptom symptom = new Symptom(
                        kind(),
                        history.pattern(),
                        severity,
                        overruns.first.grantedNanos() + overruns.first.leaseNanos())
                .keys(List.of(overruns.last.key()))
                .clients(overruns.clients)
                .lost(figures.lateReleases() * figures.longestOverrun())
                .says(
                        "overrun.late",
                        figures.lateReleases(),
                        figures.releases(),
                        subject(history),
                        Sentence.span(leaseNanos),
                        Sentence.span(figures.longestOverrun()),
                        Sentence.time(history.beginNanos(TimeWindow.FIVE_MINUTES, now.nanos())))
                .says(
                        figures.overlaps() > 0
                                ? "overrun.overlaps"
                                : overruns.hadOverlap ? "overrun.earlier" : "overrun.alone",
                        figures.overlaps())
                .count("lateReleases", figures.lateReleases())
                .count("overlaps", figures.overlaps())
                .seconds("longestOverrunSeconds", figures.longestOverrun());
        now.report(describe(symptom, history, figures, leaseNanos, "overrun.advice", now));
    }

    private void noticeIfTight(PatternHistory history, Examination now) {
        PatternFigures figures = history.figures(TimeWindow.FIVE_MINUTES, now.nanos());
        if (figures.fit() == LeaseFit.TIGHT) {
            Symptom symptom = new Symptom(
                            kind(), new Near(history.pattern()), Severity.NOTICE, history.lastTightNanos())
                    .says("overrun.near", subject(history), Sentence.span(figures.longestHold()));
            now.report(describe(symptom, history, figures, figures.shortestLease(), "overrun.advice.near", now));
        }
    }

    private static Object subject(PatternHistory history) {
        return history.onlyKey().<Object>map(key -> key).orElse(history.pattern());
    }

    private static Symptom describe(
            Symptom symptom,
            PatternHistory history,
            PatternFigures figures,
            long leaseNanos,
            String advice,
            Examination now) {
        return symptom.about(subject(history))
                .allKeysOf(history.pattern())
                .count("releases", figures.releases())
                .seconds("leaseSeconds", leaseNanos)
                .seconds("longestHoldSeconds", figures.longestHold())
                .count("suggestedLeaseSeconds", figures.suggestedLeaseSeconds())
                .advises(
                        new NextStep.ShowPattern(history.pattern()),
                        advice,
                        Sentence.span(figures.suggestedLeaseSeconds() * SECOND))
                .chart(() -> new EvidenceChart(
                        EvidenceChart.Metric.HOLD_SECONDS,
                        history.longestHolds(now.nanos()),
                        OptionalDouble.of(leaseNanos / (double) SECOND)));
    }
}
