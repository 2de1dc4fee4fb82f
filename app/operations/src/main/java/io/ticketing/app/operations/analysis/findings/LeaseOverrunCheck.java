package io.ticketing.app.operations.analysis.findings;

import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.locks.LateRelease;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.analysis.statistics.pattern.LeaseFit;
import io.ticketing.app.operations.analysis.statistics.pattern.LeaseRules;
import io.ticketing.app.operations.analysis.statistics.pattern.PatternActivity;
import io.ticketing.app.operations.analysis.statistics.pattern.PatternSummary;
import io.ticketing.app.operations.analysis.statistics.pattern.PatternTracker;
import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.app.operations.state.keys.KeyPattern;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;

/**
 * Finds key patterns, such as {@code user:*}, whose holders release after their lease has ended. It also reports, with
 * the lowest severity, patterns whose holds last almost as long as the lease.
 */
final class LeaseOverrunCheck implements Check {
    /** The problem counts as over when no holder has released after the end of its lease for this long. */
    private static final long QUIET_NANOS = 120 * SECOND;

    private static final int MAX_PATTERNS = 500;
    private static final int MAX_CLIENTS = 20;

    private final PatternTracker patterns;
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

    LeaseOverrunCheck(PatternTracker patterns) {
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
    public void examine(CheckRound now) {
        byPattern
                .entrySet()
                .removeIf(each -> now.nanos() - each.getValue().last.releasedNanos() > QUIET_NANOS
                        || !patterns.of(each.getValue().last.key()).pattern().equals(each.getKey()));
        byPattern.values().forEach(overruns -> report(overruns, now));
        for (PatternActivity activity : patterns.all()) {
            if (activity.lastTightNanos() > now.nanos() - QUIET_NANOS && !byPattern.containsKey(activity.pattern())) {
                noticeIfTight(activity, now);
            }
        }
    }

    private void report(Overruns overruns, CheckRound now) {
        PatternActivity activity = patterns.of(overruns.last.key());
        PatternSummary summary = activity.summary(TimeWindow.FIVE_MINUTES, now.nanos());
        long leaseNanos = overruns.last.leaseNanos();
        Severity severity = overruns.hadOverlap ? Severity.CRITICAL : Severity.WARNING;
        Symptom symptom = new Symptom(
                        kind(),
                        activity.pattern(),
                        severity,
                        overruns.first.grantedNanos() + overruns.first.leaseNanos())
                .keys(List.of(overruns.last.key()))
                .clients(overruns.clients)
                .withIntensity((double) summary.lateReleases())
                .withLostTime(summary.lateReleases() * summary.longestOverrun())
                .addSentence(
                        "overrun.late",
                        summary.lateReleases(),
                        summary.releases(),
                        activity.subject(),
                        FindingMessage.span(leaseNanos),
                        FindingMessage.span(summary.longestOverrun()),
                        FindingMessage.time(activity.beginNanos(TimeWindow.FIVE_MINUTES, now.nanos())))
                .addSentence(
                        summary.overlaps() > 0
                                ? "overrun.overlaps"
                                : overruns.hadOverlap ? "overrun.earlier" : "overrun.alone",
                        summary.overlaps())
                .count("lateReleases", summary.lateReleases())
                .count("overlaps", summary.overlaps())
                .seconds("longestOverrunSeconds", summary.longestOverrun());
        now.report(describe(symptom, activity, summary, leaseNanos, "overrun.advice", now));
    }

    private void noticeIfTight(PatternActivity activity, CheckRound now) {
        PatternSummary summary = activity.summary(TimeWindow.FIVE_MINUTES, now.nanos());
        if (summary.fit() == LeaseFit.TIGHT) {
            Symptom symptom = new Symptom(
                            kind(), new Near(activity.pattern()), Severity.NOTICE, activity.lastTightNanos())
                    .addSentence("overrun.near", activity.subject(), FindingMessage.span(summary.longestHold()));
            now.report(describe(symptom, activity, summary, summary.shortestLease(), "overrun.advice.near", now));
        }
    }

    private static Symptom describe(
            Symptom symptom,
            PatternActivity activity,
            PatternSummary summary,
            long leaseNanos,
            String advice,
            CheckRound now) {
        // Other keys of the pattern may have other leases and other work.
        long workNanos =
                Math.max(activity.usage().withLease(leaseNanos).longestWorkNanos(), activity.longestDeclaredNanos());
        int forWork = LeaseRules.secondsFor(workNanos);
        int suggested = forWork * SECOND > leaseNanos ? forWork : LeaseRules.secondsFor(leaseNanos);
        return symptom.withSubject(activity.subject())
                .allKeysOf(activity.pattern())
                .count("releases", summary.releases())
                .seconds("leaseSeconds", leaseNanos)
                .seconds("longestHoldSeconds", summary.longestHold())
                .count("suggestedLeaseSeconds", suggested)
                .withAdvice(
                        new NextStep.ShowPattern(activity.pattern()),
                        advice,
                        FindingMessage.span(suggested * SECOND),
                        FindingMessage.span(leaseNanos))
                .chart(() -> new EvidenceChart(
                        EvidenceChart.Metric.HOLD_SECONDS,
                        activity.longestHolds(now.nanos()),
                        OptionalDouble.of(leaseNanos / (double) SECOND)));
    }
}
