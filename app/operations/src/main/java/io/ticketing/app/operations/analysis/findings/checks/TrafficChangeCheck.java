package io.ticketing.app.operations.analysis.findings.checks;

import io.ticketing.app.operations.analysis.account.PatternAccount;
import io.ticketing.app.operations.analysis.findings.EvidenceChart;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.FindingMessage;
import io.ticketing.app.operations.analysis.findings.NextStep;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.findings.engine.Check;
import io.ticketing.app.operations.analysis.findings.engine.CheckRound;
import io.ticketing.app.operations.analysis.findings.engine.Symptom;
import io.ticketing.app.operations.analysis.ledger.Item;
import io.ticketing.app.operations.analysis.ledger.Ledger;
import io.ticketing.app.operations.analysis.ledger.Tally;
import io.ticketing.app.operations.analysis.ledger.TrafficChange;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** Gives notice that steady traffic has stopped or multiplied. Neither is harm, but either may be its only sign. */
final class TrafficChangeCheck implements Check {
    private static final long RETURN_NANOS = 25 * SECOND;

    @Override
    public void examine(CheckRound now) {
        // During an outage and just after it, the clients are not to blame for their silence.
        long downtimeNanos = now.tracker().coverage().downtimeNanos(now.nanos() - RETURN_NANOS, now.nanos());
        if (downtimeNanos == 0 && !now.hasFound(FindingKind.STALLED)) {
            report(true, now);
        }
        report(false, now);
    }

    private void report(boolean hasStopped, CheckRound now) {
        var found = now.patterns().all().stream()
                .flatMap(account -> account.trafficChange().map(change -> Map.entry(account, change)).stream())
                .filter(each -> each.getValue().hasStopped() == hasStopped)
                .sorted(Comparator.comparingLong(each -> each.getValue().sinceNanos()))
                .toList();
        if (found.isEmpty()) {
            return;
        }
        PatternAccount first = found.getFirst().getKey();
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
                        FindingKind.TRAFFIC_CHANGE,
                        hasStopped,
                        Severity.NOTICE,
                        found.getFirst().getValue().sinceNanos())
                .withSubject(first.subject())
                .allKeysOf(first.pattern())
                .withIntensity(hasStopped ? usual : requests)
                .addSentence(
                        hasStopped ? "traffic.stopped" : "traffic.multiplied",
                        found.stream().map(each -> each.getKey().subject()).toList(),
                        Math.round(10 * usual) / 10.0,
                        Math.round(requests))
                .rate("requestsPerSecond", requests)
                .rate("usualRequestsPerSecond", usual)
                .withAdvice(new NextStep.ShowEvents(), hasStopped ? "traffic.advice.stopped" : "traffic.advice")
                .chart(() -> new EvidenceChart(EvidenceChart.Metric.REQUESTS, now.ratesOf(ledgers, Tally::requests)));
        if (2 * grants < requests) {
            symptom.addSentence(
                    "traffic.refused", FindingMessage.share(Math.floor(100 * (1 - grants / requests)) / 100));
        }
        now.report(symptom);
    }
}
