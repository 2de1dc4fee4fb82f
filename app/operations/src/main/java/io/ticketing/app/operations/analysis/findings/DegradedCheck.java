package io.ticketing.app.operations.analysis.findings;

import io.ticketing.app.operations.analysis.account.Harm;
import io.ticketing.app.operations.analysis.account.HarmDetector;
import io.ticketing.app.operations.analysis.account.Item;
import io.ticketing.app.operations.analysis.account.Ledger;
import io.ticketing.app.operations.analysis.account.RefusedTries;
import io.ticketing.app.operations.analysis.account.Tally;
import io.ticketing.app.operations.analysis.attribution.Charges;
import io.ticketing.app.operations.analysis.attribution.HoldRecord;
import io.ticketing.app.operations.analysis.attribution.PatternAccount;
import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.statistics.pattern.PatternActivity;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.protocol.Key;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Reports large and lasting harm that no other check has explained, so that such harm is never green. It runs last. */
final class DegradedCheck implements Check {
    private static final long RECENT_NANOS = 30 * SECOND;

    /** Findings about single keys explain a pattern's harm if those keys bear this share of it. */
    private static final double EXPLAINING_SHARE = 1 / 3.0;

    private static final double OUTSTANDING_SHARE = 0.6;

    /** Among many clients, one is always the unluckiest, so a single client must fail more often than a pattern. */
    private static final double CLIENT_FAILURE_SHARE = 0.2;

    private long anyExplainedNanos = Long.MIN_VALUE;

    private record Case<T>(T of, Harm harm) {
        long weight() {
            return harm.recent().get(Item.WAITED_NANOS) + harm.recent().failures() * SECOND;
        }
    }

    @Override
    public FindingKind kind() {
        return FindingKind.DEGRADED;
    }

    @Override
    public long lingerNanos() {
        return 15 * SECOND;
    }

    @Override
    public void examine(CheckRound now) {
        noteExplained(now);
        List<Case<PatternAccount>> cases = now.unexplainedPatterns().stream()
                .flatMap(
                        account -> account
                                .unexplainedHarm(now.nanos())
                                .filter(Harm::isLarge)
                                .map(harm -> new Case<>(account, harm))
                                .stream())
                .sorted(Comparator.comparingLong(each -> -each.weight()))
                .toList();
        if (cases.isEmpty()) {
            examineClients(now);
        } else {
            anyExplainedNanos = now.nanos();
            report(cases, now);
        }
    }

    private void noteExplained(CheckRound now) {
        List<Symptom> warnings = now.symptoms().stream()
                .filter(Symptom::isWarning)
                // An own lock is a cause too, but unlike the other kinds its finding must end with the release.
                .filter(symptom -> symptom.kind().explainsHarm() || symptom.kind() == FindingKind.OWN_LOCK)
                .toList();
        if (warnings.isEmpty()) {
            return;
        }
        anyExplainedNanos = now.nanos();
        Set<Key> keys =
                warnings.stream().flatMap(symptom -> symptom.keys().stream()).collect(Collectors.toSet());
        boolean isAtLimit = warnings.stream().anyMatch(symptom -> symptom.kind() == FindingKind.CAPACITY);
        for (PatternAccount account : now.account().patterns()) {
            Tally recent = account.ledger().since(now.nanos() - RECENT_NANOS, now.nanos());
            if (now.causeOf(account).isPresent()
                    || now.isActive(
                            FindingKind.LEASE_OVERRUN, account.activity().pattern())
                    || (isAtLimit && recent.get(Item.BUSY) > recent.get(Item.TIMEOUTS))
                    || (recent.get(Item.WAITED_NANOS) + recent.get(Item.REFUSED_TRIES) > 0
                            && account.chargesSince(now.nanos() - RECENT_NANOS)
                                            .shareOf(hold -> keys.contains(hold.key()))
                                    >= EXPLAINING_SHARE)) {
                now.account().markExplained(account, now.nanos() - RECENT_NANOS / 2, now.nanos());
            }
        }
    }

    private void report(List<Case<PatternAccount>> cases, CheckRound now) {
        PatternActivity worst = cases.getFirst().of().activity();
        Harm harm = cases.getFirst().harm();
        Charges charges = cases.getFirst().of().chargesSince(harm.sinceNanos());
        List<Client> clients = worst.clientsSince(harm.sinceNanos()).toList();
        Symptom symptom = symptom(
                        harm, cases.stream().map(each -> each.of().ledger()).toList(), now)
                .withSubject(worst.subject())
                .allKeysOf(worst.pattern())
                .keys(charges.keys())
                .clients(clients)
                .withAdvice(new NextStep.ShowPattern(worst.pattern()), "degraded.advice");
        describe(symptom, harm, worst.subject());
        if (cases.size() > 1) {
            symptom.addSentence(
                    "degraded.also",
                    cases.stream()
                            .skip(1)
                            .map(each -> each.of().activity().subject())
                            .toList());
        }
        if (!charges.holds().isEmpty()) {
            symptom.seconds("holdSeconds", HoldRecord.medianNanos(charges.holds()));
            sayWhatStandsOut(symptom, charges, worst.subject() instanceof KeyPattern, clients.size() > 1);
        }
        now.report(symptom);
    }

    private static void sayWhatStandsOut(Symptom symptom, Charges charges, boolean hasKeys, boolean hasClients) {
        Charges.Share<Key> key = charges.by(HoldRecord::key).getFirst();
        Charges.Share<Client> client = charges.by(HoldRecord::client).getFirst();
        if (hasClients && client.share() >= OUTSTANDING_SHARE) {
            symptom.addSentence("degraded.holder", client.of().snapshot(), FindingMessage.share(client.share()));
        } else if (hasKeys && key.share() >= OUTSTANDING_SHARE) {
            symptom.addSentence("degraded.key", key.of(), FindingMessage.share(key.share()));
        } else if (hasKeys && hasClients && Math.max(key.share(), client.share()) < 0.5) {
            symptom.addSentence("degraded.spread");
        }
    }

    /** Adds the figures of a pattern's harm to a finding. */
    static void describe(Symptom symptom, Harm harm, Object subject) {
        Tally recent = harm.recent();
        if (harm.level() == Harm.Level.FAILURES) {
            symptom.addSentence(
                            recent.get(Item.BUSY) > 0 ? "degraded.failures" : "degraded.timeouts",
                            FindingMessage.share(recent.failureShare()),
                            subject)
                    .rate("failureShare", recent.failureShare());
        } else if (harm.level() == Harm.Level.REFUSALS) {
            symptom.addSentence(
                            "degraded.tries",
                            FindingMessage.share(RefusedTries.share(recent)),
                            subject,
                            FindingMessage.share(RefusedTries.share(harm.usual().orElseThrow())))
                    .rate("failureShare", RefusedTries.share(recent));
        } else {
            symptom.addSentence("degraded.waits", subject, FindingMessage.span(recent.meanWaitNanos()))
                    .seconds("waitSeconds", recent.meanWaitNanos());
            harm.usual()
                    .filter(usual -> 2 * usual.meanWaitNanos() < recent.meanWaitNanos())
                    .ifPresent(
                            usual -> symptom.addSentence("degraded.usual", FindingMessage.span(usual.meanWaitNanos())));
        }
    }

    /** Failures may be too thinly spread for any one pattern, or vanish among the requests of healthy clients. */
    private void examineClients(CheckRound now) {
        Ledger server = now.account().server();
        Optional<Harm> ofAll = failuresIn(server, now);
        if (ofAll.isPresent()) {
            now.report(symptom(ofAll.get(), List.of(server), now)
                    .addSentence(
                            "degraded.server",
                            FindingMessage.share(ofAll.get().recent().failureShare())));
            return;
        }
        now.account().clients().all().entrySet().stream()
                .flatMap(client -> failuresIn(client.getValue(), now).map(harm -> new Case<>(client, harm)).stream())
                .filter(each -> each.harm().recent().failureShare() >= CLIENT_FAILURE_SHARE)
                .max(Comparator.comparingLong(Case::weight))
                .ifPresent(worst -> now.report(symptom(
                                worst.harm(), List.of(worst.of().getValue()), now)
                        .withSubject(worst.of().getKey())
                        .addSentence(
                                "degraded.client",
                                FindingMessage.share(worst.harm().recent().failureShare()),
                                new Subject.OfAddress(worst.of().getKey()))));
    }

    private Optional<Harm> failuresIn(Ledger ledger, CheckRound now) {
        return HarmDetector.find(ledger, anyExplainedNanos, 0, now.nanos())
                .filter(harm -> harm.level() == Harm.Level.FAILURES);
    }

    private Symptom symptom(Harm harm, List<Ledger> ledgers, CheckRound now) {
        Symptom symptom = new Symptom(kind(), "", Severity.WARNING, harm.sinceNanos())
                .withIntensity(harm.recent().onAverage(Item.WAITED_NANOS)
                        + harm.recent().perSecond(harm.recent().failures()))
                .withAdvice(new NextStep.ShowEvents(), "degraded.advice")
                .chart(() -> now.harmChart(ledgers));
        return symptom.withImpact(now.impactOf(symptom, ledgers.stream()));
    }
}
