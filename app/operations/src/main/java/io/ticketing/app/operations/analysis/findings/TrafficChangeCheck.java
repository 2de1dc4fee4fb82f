package io.ticketing.app.operations.analysis.findings;

import io.ticketing.app.operations.analysis.account.Item;
import io.ticketing.app.operations.analysis.account.Ledger;
import io.ticketing.app.operations.analysis.account.Tally;
import io.ticketing.app.operations.analysis.account.TrafficChange;
import io.ticketing.app.operations.analysis.attribution.PatternAccount;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.analysis.statistics.pattern.PatternActivity;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Gives notice that steady traffic has stopped or multiplied. Neither is harm, but either may be its only sign. */
final class TrafficChangeCheck implements Check {
    /** After this time, the new traffic counts as normal. */
    private static final long TOLD_NANOS = 900 * SECOND;

    private final Map<PatternAccount, TrafficChange> changes = new LinkedHashMap<>();
    private long searchedNanos = Long.MIN_VALUE;

    @Override
    public FindingKind kind() {
        return FindingKind.TRAFFIC_CHANGE;
    }

    @Override
    public void examine(CheckRound now) {
        List<PatternAccount> accounts = now.account().patterns();
        changes.keySet().retainAll(Set.copyOf(accounts));
        changes.entrySet()
                .removeIf(each -> now.nanos() - each.getValue().sinceNanos() > TOLD_NANOS
                        || !each.getValue().lasts(each.getKey().ledger(), now.nanos()));
        if (now.nanos() >= searchedNanos + Ledger.SLOT_NANOS / 2) {
            searchedNanos = now.nanos();
            accounts.forEach(account -> TrafficChange.find(account.ledger(), now.nanos())
                    .ifPresent(change -> changes.putIfAbsent(account, change)));
            keepOutOfTheUsual(now);
        }
        report(true, now);
        report(false, now);
    }

    private void keepOutOfTheUsual(CheckRound now) {
        Map<String, Long> sinceByHost = new LinkedHashMap<>();
        changes.forEach((account, change) -> {
            account.ledger().markIncident(change.sinceNanos(), now.nanos());
            // The clients of traffic that has stopped were last seen before the change.
            account.activity()
                    .clientsSince(change.sinceNanos() - TimeWindow.MINUTE.nanos())
                    .forEach(client -> sinceByHost.merge(client.host(), change.sinceNanos(), Math::min));
        });
        sinceByHost.forEach(
                (host, sinceNanos) -> now.account().clients().of(host).markIncident(sinceNanos, now.nanos()));
    }

    private void report(boolean hasStopped, CheckRound now) {
        var found = changes.entrySet().stream()
                .filter(each -> each.getValue().hasStopped() == hasStopped)
                .toList();
        if (found.isEmpty()) {
            return;
        }
        PatternActivity first = found.getFirst().getKey().activity();
        List<Ledger> ledgers =
                found.stream().map(each -> each.getKey().ledger()).toList();
        List<Tally> recent = ledgers.stream()
                .map(ledger -> TrafficChange.recent(ledger, now.nanos()))
                .toList();
        double usual = found.stream()
                .mapToDouble(each -> each.getValue().usualPerSecond())
                .sum();
        double requests = recent.stream()
                .mapToDouble(sums -> sums.perSecond(sums.requests()))
                .sum();
        double grants = recent.stream()
                .mapToDouble(sums -> sums.perSecond(sums.get(Item.GRANTS)))
                .sum();
        Symptom symptom = new Symptom(
                        kind(),
                        hasStopped,
                        Severity.NOTICE,
                        found.getFirst().getValue().sinceNanos())
                .withSubject(first.subject())
                .allKeysOf(first.pattern())
                .withIntensity(hasStopped ? usual : requests)
                .addSentence(
                        hasStopped ? "traffic.stopped" : "traffic.multiplied",
                        found.stream()
                                .map(each -> each.getKey().activity().subject())
                                .toList(),
                        Math.round(10 * usual) / 10.0,
                        Math.round(requests))
                .rate("requestsPerSecond", requests)
                .rate("usualRequestsPerSecond", usual)
                .withAdvice(new NextStep.ShowEvents(), hasStopped ? "traffic.advice.stopped" : "traffic.advice")
                .chart(() -> new EvidenceChart(
                        EvidenceChart.Metric.REQUESTS, now.seriesOf(ledgers, slot -> slot.requests() * SECOND)));
        if (2 * grants < requests) {
            symptom.addSentence(
                    "traffic.refused", FindingMessage.share(Math.floor(100 * (1 - grants / requests)) / 100));
        }
        now.report(symptom);
    }
}
