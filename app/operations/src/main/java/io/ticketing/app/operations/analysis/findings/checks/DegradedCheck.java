package io.ticketing.app.operations.analysis.findings.checks;

import io.ticketing.app.operations.analysis.account.Charges;
import io.ticketing.app.operations.analysis.account.Culprits;
import io.ticketing.app.operations.analysis.account.Cut;
import io.ticketing.app.operations.analysis.account.HoldRecord;
import io.ticketing.app.operations.analysis.account.PatternAccount;
import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.FindingMessage;
import io.ticketing.app.operations.analysis.findings.NextStep;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.ledger.Harm;
import io.ticketing.app.operations.analysis.ledger.Item;
import io.ticketing.app.operations.analysis.ledger.Ledger;
import io.ticketing.app.operations.analysis.ledger.Tally;
import io.ticketing.app.operations.analysis.ledger.TrafficChange;
import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.app.operations.platform.log.Gate;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.protocol.Key;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reports large and lasting harm that no other check has explained, so that such harm is never green. It runs last. */
final class DegradedCheck implements Check {
    private static final long RECENT_NANOS = 30 * SECOND;

    private static final int MAX_REMEMBERED = 2_000;

    /** When a warning last explained the harm of each cut. The harm up to then stays explained. */
    private final Map<Cut, Long> explainedNanos = new BoundedMap<>(MAX_REMEMBERED, true);

    private final PerJudgement<Cut, Optional<Harm>> ofCuts = new PerJudgement<>();

    private record Case(Cut of, Harm harm) {
        long lostNanos() {
            return harm.recent().unexpected().lostNanos();
        }
    }

    @Override
    public void examine(CheckRound now) {
        noteExplained(now);
        List<Case> cases = now.unexplainedHarm().stream()
                .flatMap(cut -> harmAfter(explainedNanos.getOrDefault(cut, Long.MIN_VALUE), cut, now)
                        .filter(harm -> new Gate("warning without a cause", cut.subject())
                                .passes(harm.isLarge(), "the harm is small"))
                        .map(harm -> new Case(cut, harm))
                        .stream())
                .sorted(Comparator.comparingLong(each -> -each.lostNanos()))
                .toList();
        now.byApplication(cases, each -> each.of().patternAccount()).forEach(together -> report(together, now));
    }

    /** Harm must last for several slots, so none can have built up since an explanation of the last moments. */
    private Optional<Harm> harmAfter(long explainedNanos, Cut cut, CheckRound now) {
        return explainedNanos >= now.account().judgedNanos()
                ? Optional.empty()
                : ofCuts.get(cut, now, () -> cut.harmSince(explainedNanos, now.nanos()));
    }

    private void noteExplained(CheckRound now) {
        // Harm looks back for one window. An entry that is twice as old only keeps a closed account in memory.
        explainedNanos.values().removeIf(nanos -> nanos < now.nanos() - 2 * Recurrence.WINDOW_NANOS);
        List<Symptom> warnings = now.symptoms().stream()
                .filter(Symptom::isWarning)
                // An own lock is a cause too, but unlike the other kinds its finding must end with the release.
                .filter(symptom -> symptom.kind().explainsHarm() || symptom.kind() == FindingKind.OWN_LOCK)
                .toList();
        if (warnings.isEmpty()) {
            return;
        }
        Predicate<Key> isBlamed = key -> warnings.stream().anyMatch(warning -> warning.concerns(key));
        boolean isAtLimit = warnings.stream().anyMatch(symptom -> symptom.kind() == FindingKind.CAPACITY);
        Stream.<Cut>concat(now.patterns().all().stream(), now.account().keys().judged().stream())
                .filter(cut -> cut.harm().isPresent() || now.isJudgement())
                .filter(cut -> isExplained(cut, isBlamed, isAtLimit, now))
                .forEach(cut -> explainedNanos.put(cut, now.nanos()));
    }

    private static boolean isExplained(Cut cut, Predicate<Key> isBlamed, boolean isAtLimit, CheckRound now) {
        long fromNanos = now.nanos() - RECENT_NANOS;
        Tally recent = cut.ledger().since(fromNanos, now.nanos());
        return now.causeOf(cut).isPresent()
                || (isAtLimit && recent.get(Item.BUSY) > recent.unexpected().timeouts())
                || (recent.unexpected().waitedNanos() + recent.unexpected().polls() > 0
                        && cut.chargesSince(fromNanos).areExplainedBy(isBlamed));
    }

    private void report(List<Case> cases, CheckRound now) {
        Cut worst = cases.getFirst().of();
        PatternAccount ofWorst = worst.patternAccount();
        Harm harm = cases.getFirst().harm();
        Charges charges = worst.chargesSince(harm.sinceNanos());
        List<Client> clients = ofWorst.clientsSince(harm.sinceNanos()).toList();
        List<Ledger> ledgers = cases.stream().map(each -> each.of().ledger()).toList();
        KeyPattern identity = now.identityAmong(
                FindingKind.DEGRADED, cases.stream().map(each -> each.of().patternAccount()));
        Symptom symptom = new Symptom(FindingKind.DEGRADED, identity, Severity.WARNING, harm.sinceNanos())
                .withIntensity(harm.recent().perSecond(cases.getFirst().lostNanos()))
                .asked(now.areAsked(ledgers))
                .chart(() -> now.harmChart(ledgers))
                .costing(ledgers, now.nanos())
                .about(worst)
                .keys(cases.stream()
                        .flatMap(each -> each.of().chargesSince(each.harm().sinceNanos()).keys().stream())
                        .toList())
                .clients(clients)
                .withAdvice(NextStep.lookAt(worst), "degraded.advice");
        describe(symptom, harm, worst.subject());
        ofWorst.trafficChange().filter(change -> !change.hasStopped()).ifPresent(change -> {
            Tally recent = TrafficChange.recent(ofWorst.ledger(), now.nanos());
            symptom.addSentence(
                    "traffic.multiplied",
                    ofWorst.subject(),
                    Math.round(10 * change.usualPerSecond()) / 10.0,
                    Math.round(recent.perSecond(recent.requests())));
        });
        if (cases.size() > 1) {
            symptom.addSentence(
                    "degraded.also",
                    cases.stream().skip(1).map(each -> each.of().subject()).toList());
        }
        if (!charges.holds().isEmpty()) {
            symptom.seconds("holdSeconds", HoldRecord.medianNanos(charges.holds()));
            Culprits.find(worst.sourceOf(charges), charges, harm.sinceNanos(), now.nanos())
                    .filter(culprits -> clients.size() > 1 && culprits.host().isPresent())
                    .ifPresentOrElse(
                            culprits -> symptom.addSentence(
                                    "degraded.holder",
                                    culprits.charges().clients().getFirst().snapshot(),
                                    FindingMessage.share(culprits.share())),
                            () -> sayWhereTheWaitingIs(symptom, worst, charges, clients));
        }
        now.report(symptom);
    }

    /** Names the key or else the pattern that bears most of the charges, or says that nothing does. */
    private static void sayWhereTheWaitingIs(Symptom symptom, Cut victim, Charges charges, List<Client> clients) {
        Charges.Share<Key> key = charges.by(HoldRecord::key).getFirst();
        Charges.Share<PatternAccount> pattern = charges.by(HoldRecord::pattern).getFirst();
        boolean hasHosts = clients.stream().map(Client::host).distinct().count() > 1;
        double ofHolder = charges.<Object>by(hold -> hasHosts ? hold.client().host() : hold.client())
                .getFirst()
                .share();
        if (!key.of().equals(victim.subject()) && key.share() >= Charges.MOST) {
            symptom.addSentence("degraded.key", key.of(), FindingMessage.share(key.share()));
        } else if (!pattern.of().equals(victim.patternAccount()) && pattern.share() >= Charges.MOST) {
            symptom.addSentence("degraded.key", pattern.of().subject(), FindingMessage.share(pattern.share()));
        } else if (clients.size() > 1 && Math.max(key.share(), ofHolder) < 0.5) {
            symptom.addSentence("degraded.spread");
        }
    }

    /** Adds to a finding about the holds of a source who suffers from them, and how if requests fail. */
    static void describeVictim(Symptom symptom, Cut victim, Cut source) {
        if (!victim.equals(source)) {
            symptom.addSentence("nested", victim.subject());
        }
        victim.harm()
                .filter(harm -> harm.level() == Harm.Level.FAILURES || harm.level() == Harm.Level.REFUSALS)
                .ifPresent(harm -> describe(symptom, harm, victim.subject()));
    }

    private static void describe(Symptom symptom, Harm harm, Object subject) {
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
                            FindingMessage.share(recent.refusedShare()),
                            subject,
                            FindingMessage.share(harm.usual().orElseThrow().refusedShare()))
                    .rate("failureShare", recent.refusedShare());
        } else {
            symptom.addSentence("degraded.waits", subject, FindingMessage.span(recent.meanWaitNanos()))
                    .seconds("waitSeconds", recent.meanWaitNanos());
            harm.usual()
                    .filter(usual -> 2 * usual.meanWaitNanos() < recent.meanWaitNanos())
                    .ifPresent(
                            usual -> symptom.addSentence("degraded.usual", FindingMessage.span(usual.meanWaitNanos())));
        }
        symptom.addSentence("period", FindingMessage.span(recent.get(Item.OBSERVED_NANOS)))
                .seconds("periodSeconds", recent.get(Item.OBSERVED_NANOS));
    }
}
