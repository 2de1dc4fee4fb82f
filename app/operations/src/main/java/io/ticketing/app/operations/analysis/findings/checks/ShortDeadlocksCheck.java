package io.ticketing.app.operations.analysis.findings.checks;

import io.ticketing.app.operations.analysis.account.PatternAccount;
import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.client.ClientSnapshot;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.FindingMessage;
import io.ticketing.app.operations.analysis.findings.NextStep;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.locks.Wait;
import io.ticketing.app.operations.platform.log.Gate;
import io.ticketing.protocol.Key;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;

/** Finds deadlocks that each end with a time-out, and that keep coming back. */
final class ShortDeadlocksCheck implements Check {
    /** By chance, a few of any pattern's time-outs look like the end of a cycle. */
    private static final double MIN_SHARE = 0.4;

    /** Fewer cycles that are only guessed can reach that share by chance. */
    private static final int MIN_GUESSES = 5;

    /** A hold that outlasts the longest cycle by this factor is a problem of its own. */
    private static final int LONGER_THAN_CYCLES = 3;

    private final BrokenCycles broken;
    private final RunningCounts counts = new RunningCounts(FindingKind.DEADLOCK);

    ShortDeadlocksCheck(BrokenCycles broken) {
        this.broken = broken;
    }

    @Override
    public void examine(CheckRound now) {
        broken.since(now.nanos() - Recurrence.WINDOW_NANOS).stream()
                .collect(Collectors.groupingBy(
                        cycle -> now.patterns().of(Collections.min(cycle.keys())),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .forEach((account, cycles) -> examine(account, cycles, now));
    }

    private void examine(PatternAccount first, List<BrokenCycles.Cycle> cycles, CheckRound now) {
        List<Key> keys = cycles.stream()
                .flatMap(cycle -> cycle.keys().stream())
                .distinct()
                .sorted()
                .toList();
        List<PatternAccount> accounts =
                keys.stream().map(now.patterns()::of).distinct().toList();
        long sinceNanos = cycles.getFirst().sinceNanos();
        boolean isCertain =
                2 * cycles.stream().filter(BrokenCycles.Cycle::isCertain).count() > cycles.size();
        Gate gate = new Gate("repeated deadlock", first.subject());
        if (!gate.passes(
                        Recurrence.goesOn(cycles.stream().mapToLong(BrokenCycles.Cycle::untilNanos), now),
                        "the cycles do not keep coming")
                || !gate.passes(isCertain || areTooManyForChance(cycles, accounts, now), "the cycles may be chance")) {
            return;
        }
        List<Client> clients = cycles.stream()
                .flatMap(cycle -> cycle.clients().stream())
                .map(Client::current)
                .distinct()
                .toList();
        long longestNanos = cycles.stream()
                .mapToLong(cycle -> cycle.untilNanos() - cycle.sinceNanos())
                .max()
                .orElseThrow();
        RunningCounts.Count count =
                counts.add(first.pattern(), sinceNanos, cycles.stream().mapToLong(BrokenCycles.Cycle::untilNanos), now);
        long spanNanos = count.lastNanos() - count.sinceNanos();
        List<Wait> waits = keys.stream()
                .flatMap(key -> now.tracker().queues().at(key).stream())
                .toList();
        long blockedClients = waits.stream().map(Wait::client).distinct().count();
        boolean isOwn = cycles.stream().allMatch(cycle -> cycle.keys().size() == 1);
        Symptom symptom = new Symptom(FindingKind.DEADLOCK, first.pattern(), Severity.WARNING, sinceNanos)
                .withSubject(keys.getFirst())
                .keys(keys)
                .clients(clients)
                .withIntensity((double) count.total())
                .addSentence(
                        isOwn ? "cycles.own" : isCertain ? "cycles" : "cycles.guess",
                        count.total(),
                        FindingMessage.span(spanNanos),
                        now.keysOrPatterns(keys))
                .count("deadlocks", count.total())
                .count("blockedClients", blockedClients)
                .count("waiting", waits.size())
                .count("clients", clients.size())
                .count("keys", keys.size())
                .seconds("lastedSeconds", spanNanos)
                .withAdvice(new NextStep.ShowTimeline(keys.getFirst()), isOwn ? "cycles.advice.own" : "cycles.advice");
        nameHosts(symptom, cycles, clients);
        now.reportHarm(symptom, accounts, accounts, grant -> grant.heldNanos() <= LONGER_THAN_CYCLES * longestNanos);
    }

    /** A host that takes the keys in another order than the rest is in every cycle, and the rest are its victims. */
    private static void nameHosts(Symptom symptom, List<BrokenCycles.Cycle> cycles, List<Client> clients) {
        List<ClientSnapshot> all = FindingMessage.hosts(clients);
        List<ClientSnapshot> always = all.stream()
                .filter(host -> cycles.stream()
                        .allMatch(cycle -> cycle.clients().stream()
                                .anyMatch(client -> client.host().equals(host.host()))))
                .toList();
        if (always.isEmpty() || always.size() == all.size()) {
            symptom.addSentence("cycles.hosts", all, all.size());
        } else {
            symptom.addSentence("cycles.hosts.always", always, always.size(), cycles.size());
        }
    }

    /** The requests that queue behind a cycle time out too, so cycles are also compared with the holds of their length. */
    private static boolean areTooManyForChance(
            List<BrokenCycles.Cycle> cycles, List<PatternAccount> accounts, CheckRound now) {
        BrokenCycles.Cycle first = cycles.getFirst();
        long timeouts = accounts.stream()
                .map(account -> account.ledger().since(first.sinceNanos(), now.nanos()))
                .mapToLong(sums -> sums.unexpected().timeouts())
                .sum();
        long longHolds = accounts.stream()
                .flatMap(account -> account.chargesSince(first.sinceNanos()).holds().stream())
                .filter(hold -> hold.heldNanos() >= first.untilNanos() - first.sinceNanos())
                .count();
        long typical = cycles.stream().filter(BrokenCycles.Cycle::isTypical).count();
        return (cycles.size() >= MIN_GUESSES && cycles.size() >= MIN_SHARE * timeouts)
                || (typical >= MIN_GUESSES && typical >= MIN_SHARE * longHolds);
    }
}
