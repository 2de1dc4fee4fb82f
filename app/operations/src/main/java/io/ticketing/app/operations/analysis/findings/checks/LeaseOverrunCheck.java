package io.ticketing.app.operations.analysis.findings.checks;

import io.ticketing.app.operations.analysis.account.PatternAccount;
import io.ticketing.app.operations.analysis.account.PatternAccounts;
import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.client.ClientSnapshot;
import io.ticketing.app.operations.analysis.findings.EvidenceChart;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.FindingMessage;
import io.ticketing.app.operations.analysis.findings.NextStep;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.ledger.Item;
import io.ticketing.app.operations.analysis.ledger.Tally;
import io.ticketing.app.operations.analysis.locks.LateRelease;
import io.ticketing.app.operations.analysis.locks.LockListener;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.analysis.statistics.pattern.LeaseFit;
import io.ticketing.app.operations.analysis.statistics.pattern.LeaseRules;
import io.ticketing.app.operations.analysis.statistics.pattern.PatternStatistics;
import io.ticketing.app.operations.analysis.statistics.pattern.PatternSummary;
import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.app.operations.state.keys.KeyPattern;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;

/**
 * Finds key patterns, such as {@code user:*}, whose holders release after their lease has ended. It also reports, with
 * the lowest severity, patterns whose holds last almost as long as the lease. A lock that was taken by hand says
 * nothing about the lease of an application.
 */
final class LeaseOverrunCheck implements Check, LockListener {
    /** The problem counts as over when no holder has released after the end of its lease for this long. */
    static final long QUIET_NANOS = 120 * SECOND;

    private static final int MAX_PATTERNS = 500;
    private static final int MAX_CLIENTS = 20;

    private final PatternAccounts patterns;
    private final Map<KeyPattern, Overruns> byPattern = new BoundedMap<>(MAX_PATTERNS, false);

    /** Who has overrun the leases of one pattern. The figures of its finding count from the end of the first lease. */
    private static final class Overruns {
        final long sinceNanos;
        final Set<Client> clients = BoundedMap.newSet(MAX_CLIENTS, false);
        final Map<String, Client> byHost = new BoundedMap<>(MAX_CLIENTS, false);
        LateRelease last;

        Overruns(LateRelease first) {
            sinceNanos = first.hold().span().fromNanos() + first.leaseNanos();
            last = first;
        }

        void add(LateRelease release) {
            last = release;
            clients.add(release.client());
            byHost.put(release.client().host(), release.client());
        }
    }

    private record Near(KeyPattern pattern) {}

    LeaseOverrunCheck(PatternAccounts patterns) {
        this.patterns = patterns;
    }

    @Override
    public void releasedLate(LateRelease release) {
        if (release.hold().isByHand()) {
            return;
        }
        PatternAccount account = patterns.of(release.key());
        Overruns overruns = byPattern.compute(
                account.pattern(),
                (_, known) -> known == null || release.releasedNanos() - known.last.releasedNanos() > QUIET_NANOS
                        ? new Overruns(release)
                        : known);
        overruns.add(release);
    }

    @Override
    public void examine(CheckRound now) {
        byPattern
                .entrySet()
                .removeIf(each -> now.nanos() - each.getValue().last.releasedNanos() > QUIET_NANOS
                        || !patterns.of(each.getValue().last.key()).pattern().equals(each.getKey()));
        byPattern.values().forEach(overruns -> report(overruns, now));
        for (PatternAccount account : patterns.all()) {
            if (account.lastTightNanos() > now.nanos() - QUIET_NANOS && !byPattern.containsKey(account.pattern())) {
                noticeIfTight(account, now);
            }
        }
    }

    private void report(Overruns overruns, CheckRound now) {
        PatternAccount account = patterns.of(overruns.last.key());
        PatternSummary summary = PatternStatistics.of(account, TimeWindow.FIVE_MINUTES, now.nanos());
        long leaseNanos = overruns.last.leaseNanos();
        long countedNanos = Math.max(overruns.sinceNanos, now.beginNanos(TimeWindow.HOUR));
        Tally sums = account.ledger().since(countedNanos, now.nanos());
        long late = sums.get(Item.LATE_RELEASES);
        long overlaps = sums.get(Item.OVERLAPS);
        long longestNanos = sums.get(Item.LONGEST_OVERRUN_NANOS);
        Severity severity = overlaps > 0 ? Severity.CRITICAL : Severity.WARNING;
        List<ClientSnapshot> culprits = FindingMessage.hosts(List.copyOf(overruns.byHost.values()));
        long otherHosts = account.clientsSince(now.beginNanos(TimeWindow.FIVE_MINUTES))
                .map(Client::host)
                .filter(host -> !host.isEmpty() && !overruns.byHost.containsKey(host))
                .distinct()
                .count();
        // A single overrun always has a single host, and so says nothing against that host.
        boolean isOneOfSeveral = culprits.size() == 1 && otherHosts > 0 && late > 1;
        Symptom symptom = new Symptom(FindingKind.LEASE_OVERRUN, account.pattern(), severity, overruns.sinceNanos)
                .keys(List.of(overruns.last.key()))
                .clients(overruns.clients)
                .withIntensity((double) late)
                .withLostTime(late * longestNanos)
                .addSentence(
                        "overrun.late",
                        late,
                        sums.get(Item.RELEASES),
                        account.subject(),
                        FindingMessage.span(leaseNanos),
                        FindingMessage.span(longestNanos),
                        FindingMessage.time(countedNanos))
                .addSentence(isOneOfSeveral ? "overrun.host" : "overrun.hosts", culprits, otherHosts + 1)
                .addSentence(overlaps > 0 ? "overrun.overlaps" : "overrun.alone", overlaps)
                .count("lateReleases", late)
                .count("overlaps", overlaps)
                .seconds("longestOverrunSeconds", longestNanos)
                .count("releases", sums.get(Item.RELEASES));
        String advice = isOneOfSeveral ? "overrun.advice.host" : "overrun.advice";
        now.report(describe(symptom, account, summary, leaseNanos, advice, culprits, now));
    }

    private void noticeIfTight(PatternAccount account, CheckRound now) {
        PatternSummary summary = PatternStatistics.of(account, TimeWindow.FIVE_MINUTES, now.nanos());
        if (summary.fit() == LeaseFit.TIGHT) {
            Near identity = new Near(account.pattern());
            Symptom symptom = new Symptom(
                            FindingKind.LEASE_OVERRUN, identity, Severity.NOTICE, account.lastTightNanos())
                    .addSentence("overrun.near", account.subject(), FindingMessage.span(summary.longestHold()))
                    .count("releases", summary.releases());
            now.report(describe(
                    symptom, account, summary, summary.shortestLease(), "overrun.advice.near", List.of(), now));
        }
    }

    private static Symptom describe(
            Symptom symptom,
            PatternAccount account,
            PatternSummary summary,
            long leaseNanos,
            String advice,
            List<ClientSnapshot> culprits,
            CheckRound now) {
        // Other keys of the pattern may have other leases and other work.
        long workNanos =
                Math.max(account.usage().withLease(leaseNanos).longestWorkNanos(), account.longestDeclaredNanos());
        int forWork = LeaseRules.secondsFor(workNanos);
        int suggested = forWork * SECOND > leaseNanos ? forWork : LeaseRules.secondsFor(leaseNanos);
        return symptom.about(account)
                .seconds("leaseSeconds", leaseNanos)
                .seconds("longestHoldSeconds", summary.longestHold())
                .count("suggestedLeaseSeconds", suggested)
                .withAdvice(
                        new NextStep.ShowPattern(account.pattern()),
                        advice,
                        FindingMessage.span(suggested * SECOND),
                        FindingMessage.span(leaseNanos),
                        culprits)
                .chart(() -> new EvidenceChart(
                        EvidenceChart.Metric.HOLD_SECONDS,
                        account.ledger()
                                .longest(Item.LONGEST_HOLD_NANOS, TimeWindow.FIVE_MINUTES, now.nanos())
                                .map((_, seconds) -> seconds == 0 ? Double.NaN : seconds),
                        OptionalDouble.of(leaseNanos / (double) SECOND)));
    }
}
