package io.ticketing.app.operations.analysis.findings.checks;

import io.ticketing.app.operations.analysis.account.PatternAccount;
import io.ticketing.app.operations.analysis.findings.EvidenceChart;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.FindingMessage;
import io.ticketing.app.operations.analysis.findings.NextStep;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.ledger.Item;
import io.ticketing.app.operations.analysis.ledger.Ledger;
import io.ticketing.app.operations.analysis.ledger.Tally;
import io.ticketing.app.operations.analysis.ledger.TrafficChange;
import java.util.Comparator;
import java.util.List;

/** Gives notice that steady traffic has stopped or multiplied. Neither is harm, but either may be its only sign. */
final class TrafficChangeCheck implements Check {
    private static final long RETURN_NANOS = 25 * SECOND;

    private record Case(PatternAccount of, TrafficChange change) {}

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
        List<Case> found = now.patterns().all().stream()
                .flatMap(account -> account.trafficChange().map(change -> new Case(account, change)).stream())
                .filter(each -> each.change().hasStopped() == hasStopped)
                .sorted(Comparator.comparingLong(each -> each.change().sinceNanos()))
                .toList();
        if (found.isEmpty()) {
            return;
        }
        double usual = 0;
        double requests = 0;
        double grants = 0;
        for (Case each : found) {
            Tally recent = TrafficChange.recent(each.of().ledger(), now.nanos());
            usual += each.change().usualPerSecond();
            requests += recent.perSecond(recent.requests());
            grants += recent.perSecond(recent.get(Item.GRANTS));
        }
        List<Ledger> ledgers = found.stream().map(each -> each.of().ledger()).toList();
        long sinceNanos = found.getFirst().change().sinceNanos();
        Symptom symptom = new Symptom(FindingKind.TRAFFIC_CHANGE, hasStopped, Severity.NOTICE, sinceNanos)
                .about(found.getFirst().of())
                .withIntensity(hasStopped ? usual : requests)
                .addSentence(
                        hasStopped ? "traffic.stopped" : "traffic.multiplied",
                        found.stream().map(each -> each.of().subject()).toList(),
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
