package io.ticketing.app.operations.analysis.findings;

import io.ticketing.app.operations.analysis.account.Harm;
import io.ticketing.app.operations.analysis.account.Item;
import io.ticketing.app.operations.analysis.account.Ledger;
import io.ticketing.app.operations.analysis.attribution.HoldRecord;
import io.ticketing.app.operations.analysis.attribution.PatternAccount;
import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.client.ClientSnapshot;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds harm that is charged to the holds of one client, or of a minority of the clients. */
final class SlowClientCheck implements Check {
    private static final int FACTOR = 3;
    private static final int MANY_DELAYS = 10;

    private record Case(PatternAccount account, long sinceNanos, SlowHolders slow) {
        String host() {
            return slow.charges().clients().stream()
                    .map(Client::host)
                    .min(Comparator.naturalOrder())
                    .orElseThrow();
        }
    }

    @Override
    public FindingKind kind() {
        return FindingKind.SLOW_CLIENT;
    }

    @Override
    public long lingerNanos() {
        return 15 * SECOND;
    }

    @Override
    public void examine(CheckRound now) {
        now.unexplainedPatterns().stream()
                .flatMap(account -> account.harm().flatMap(harm -> examine(account, harm, now)).stream())
                .sorted(Comparator.comparingLong(each -> -each.slow().charges().totalNanos()))
                .collect(Collectors.groupingBy(Case::host, LinkedHashMap::new, Collectors.toList()))
                .forEach((host, cases) -> report(host, cases, now));
    }

    private static Optional<Case> examine(PatternAccount account, Harm harm, CheckRound now) {
        return account.periodsOf(harm).stream()
                .flatMap(sinceNanos ->
                        SlowHolders.find(account, sinceNanos).map(slow -> new Case(account, sinceNanos, slow)).stream())
                .filter(found -> !account.isHeldUpByOthers() && found.slow().holdNanos() > account.declaredHoldNanos())
                .filter(found -> harm.isLarge()
                        || (harm.recent().get(Item.DELAYS) >= MANY_DELAYS
                                && (harm.level() == Harm.Level.STANDING_QUEUE || hasBecomeSlow(found, now))))
                .findFirst();
    }

    /** A client that has always held for longer, or does so only now and then, probably has other work to do. */
    private static boolean hasBecomeSlow(Case found, CheckRound now) {
        List<Client> clients = found.slow().charges().clients();
        long medianNanos =
                HoldRecord.medianNanos(found.account().releasedSince(found.sinceNanos() + Ledger.SLOT_NANOS).stream()
                        .filter(hold -> clients.contains(hold.client()))
                        .toList());
        return now.account()
                .clients()
                .of(found.host())
                .usualBefore(found.sinceNanos())
                .filter(usual -> FACTOR * usual.meanHoldNanos() <= medianNanos)
                .isPresent();
    }

    private void report(String host, List<Case> cases, CheckRound now) {
        SlowHolders worst = cases.getFirst().slow();
        List<Client> clients = worst.charges().clients();
        List<ClientSnapshot> hosts = FindingMessage.hosts(clients);
        List<PatternAccount> accounts = cases.stream().map(Case::account).toList();
        Object subject = now.subjectOf(worst.charges().keys());
        Symptom symptom = new Symptom(
                        kind(),
                        host,
                        Severity.WARNING,
                        cases.stream().mapToLong(Case::sinceNanos).min().orElseThrow())
                .withSubject(subject)
                .keys(cases.stream()
                        .flatMap(each -> each.slow().charges().keys().stream())
                        .toList())
                .clients(clients)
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
                .withAdvice(new NextStep.ShowTimeline(worst.charges().keys().getFirst()), "slow.advice", hosts)
                .chart(() -> now.harmChart(
                        accounts.stream().map(PatternAccount::ledger).toList()));
        if (cases.size() > 1) {
            symptom.addSentence(
                    "degraded.also",
                    accounts.stream()
                            .skip(1)
                            .map(account -> account.activity().subject())
                            .toList());
        }
        Set<String> slowHosts = clients.stream().map(Client::host).collect(Collectors.toSet());
        now.reportPatterns(
                symptom,
                accounts,
                grant -> slowHosts.contains(grant.client().host()) && grant.heldNanos() <= FACTOR * worst.holdNanos());
    }
}
