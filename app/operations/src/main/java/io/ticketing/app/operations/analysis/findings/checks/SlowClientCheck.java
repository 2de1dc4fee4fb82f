package io.ticketing.app.operations.analysis.findings.checks;

import io.ticketing.app.operations.analysis.account.Culprits;
import io.ticketing.app.operations.analysis.account.Cut;
import io.ticketing.app.operations.analysis.account.HoldRecord;
import io.ticketing.app.operations.analysis.account.PatternAccount;
import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.client.ClientSnapshot;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.FindingMessage;
import io.ticketing.app.operations.analysis.findings.NextStep;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.ledger.Harm;
import io.ticketing.app.operations.analysis.ledger.Item;
import io.ticketing.app.operations.analysis.ledger.Ledger;
import io.ticketing.app.operations.platform.log.Gate;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Finds harm that is charged to the holds of one client, or of a minority of the clients. */
final class SlowClientCheck implements Check {
    private static final int FACTOR = 3;
    private static final int MANY_DELAYS = 10;

    private final PerJudgement<Cut, Optional<Case>> known = new PerJudgement<>();

    private record Case(
            Cut victim, Cut source, long sinceNanos, Culprits slow, List<HoldRecord> holds, long beganNanos) {
        String host() {
            return slow.charges().clients().stream()
                    .map(Client::host)
                    .min(Comparator.naturalOrder())
                    .orElseThrow();
        }
    }

    @Override
    public void examine(CheckRound now) {
        now.unexplainedHarm().stream()
                .map(victim -> known.get(victim, now, () -> victim.harm().flatMap(harm -> examine(victim, harm, now))))
                .flatMap(Optional::stream)
                .sorted(Comparator.comparingLong(each -> -each.slow().charges().totalNanos()))
                .collect(Collectors.groupingBy(Case::host, LinkedHashMap::new, Collectors.toList()))
                .forEach((host, cases) -> report(host, cases, now));
    }

    private static Optional<Case> examine(Cut victim, Harm harm, CheckRound now) {
        Cut source = victim.sourceOf(victim.chargesSince(harm.sinceNanos()));
        Gate gate = new Gate("slow client", source.subject());
        return victim.periodsOf(harm).stream()
                .flatMap(sinceNanos -> Culprits.find(source, victim.chargesSince(sinceNanos), sinceNanos, now.nanos())
                        .filter(Culprits::areOftenSlow)
                        .filter(slow ->
                                gate.passes(Recurrence.keepComing(slow.charges(), now), "the long holds have stopped"))
                        .map(slow -> dated(victim, source, sinceNanos, slow, now))
                        .stream())
                .filter(found -> gate.passes(
                        found.slow().holdNanos() > source.declaredHoldNanos(), "such holds are declared to be normal"))
                .filter(found -> gate.passes(
                        harm.isLarge()
                                || (harm.recent().get(Item.DELAYS) >= MANY_DELAYS
                                        && (harm.level() == Harm.Level.STANDING_QUEUE || hasBecomeSlow(found, now))),
                        "the harm is small, and the client is not known to have become slow"))
                .findFirst();
    }

    /** Another trouble may have hidden the client at first, so its long holds of all the unusual time count. */
    private static Case dated(Cut victim, Cut source, long sinceNanos, Culprits slow, CheckRound now) {
        Predicate<HoldRecord> isTheirs =
                now.evidenceFor(FindingKind.SLOW_CLIENT, source).and(slow::isOneOfTheirLongHolds);
        long fromNanos = victim.periodsOf(victim.harm().orElseThrow()).getFirst();
        List<HoldRecord> holds = victim.chargesSince(fromNanos).where(isTheirs).holds();
        long beganNanos = holds.stream()
                .mapToLong(hold -> Math.max(fromNanos, hold.grantedNanos()))
                .reduce(source.dateOf(isTheirs, sinceNanos), Math::min);
        return new Case(victim, source, sinceNanos, slow, holds, beganNanos);
    }

    /** A client that has always held for longer, or does so only now and then, probably has other work to do. */
    private static boolean hasBecomeSlow(Case found, CheckRound now) {
        List<Client> clients = found.slow().charges().clients();
        long medianNanos =
                HoldRecord.medianNanos(found.source().releasedSince(found.sinceNanos() + Ledger.SLOT_NANOS).stream()
                        .filter(hold -> clients.contains(hold.client()))
                        .toList());
        return now.account()
                .hosts()
                .of(found.host())
                .usualBefore(found.sinceNanos())
                .filter(usual -> FACTOR * usual.meanHoldNanos() <= medianNanos)
                .isPresent();
    }

    private void report(String host, List<Case> cases, CheckRound now) {
        Case first = cases.getFirst();
        Culprits worst = first.slow();
        List<Client> clients = worst.charges().clients();
        List<ClientSnapshot> hosts = FindingMessage.hosts(clients);
        Set<Cut> all = cases.stream().map(Case::victim).collect(Collectors.toCollection(LinkedHashSet::new));
        List<Cut> victims = all.stream()
                .filter(cut -> cut instanceof PatternAccount || !all.contains(cut.patternAccount()))
                .toList();
        Object subject = now.subjectOf(worst.charges().keys());
        long beganNanos = cases.stream().mapToLong(Case::beganNanos).min().orElseThrow();
        Symptom symptom = new Symptom(FindingKind.SLOW_CLIENT, host, Severity.WARNING, beganNanos)
                .withSubject(subject)
                .keys(cases.stream()
                        .flatMap(each -> each.slow().charges().keys().stream())
                        .toList())
                .clients(clients)
                .seenIn(cases.stream().flatMap(each -> each.holds().stream()))
                .withIntensity((double) worst.holdNanos())
                .addSentence(
                        "slow",
                        hosts,
                        hosts.size(),
                        subject,
                        FindingMessage.span(worst.holdNanos()),
                        worst.others(),
                        FindingMessage.span(worst.othersHoldNanos()))
                .addSentence("slow.share", hosts.size(), FindingMessage.share(worst.share()))
                .seconds("holdSeconds", worst.holdNanos())
                .seconds("othersHoldSeconds", worst.othersHoldNanos())
                .rate("share", worst.share())
                .withAdvice(new NextStep.ShowTimeline(worst.charges().keys().getFirst()), "slow.advice", hosts);
        DegradedCheck.describeVictim(symptom, first.victim(), first.source());
        List<Object> others = victims.stream()
                .filter(cut -> !cut.patternAccount().equals(first.victim().patternAccount()))
                .map(Cut::subject)
                .toList();
        if (!others.isEmpty()) {
            symptom.addSentence("degraded.also", others);
        }
        Set<String> slowHosts = clients.stream().map(Client::host).collect(Collectors.toSet());
        now.reportHarm(
                symptom,
                victims,
                cases.stream().map(Case::source).toList(),
                grant -> slowHosts.contains(grant.client().host()) && grant.heldNanos() <= FACTOR * worst.holdNanos());
    }
}
