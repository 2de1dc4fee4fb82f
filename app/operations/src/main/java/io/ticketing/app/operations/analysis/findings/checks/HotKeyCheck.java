package io.ticketing.app.operations.analysis.findings.checks;

import io.ticketing.app.operations.analysis.account.Convoy;
import io.ticketing.app.operations.analysis.account.Cut;
import io.ticketing.app.operations.analysis.account.Demand;
import io.ticketing.app.operations.analysis.account.HoldRecord;
import io.ticketing.app.operations.analysis.account.KeyAccount;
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
import io.ticketing.app.operations.analysis.locks.Wait;
import io.ticketing.app.operations.analysis.series.Series;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.platform.log.Gate;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds each {@link Convoy} that is long, slow and lasting. All such keys of one pattern are one finding.
 */
final class HotKeyCheck implements Check {
    /** How long a queue must last to be reported. A queue that drains sooner is only a burst. */
    private static final long MIN_DURATION_NANOS = 15 * SECOND;

    /**
     * The queue length from which a key is hot. In a queue that never empties, each request waits for as many holds as
     * there are waiters.
     */
    private static final double MIN_WAITERS = 3.2;

    /** With a shorter mean wait, the queue moves quickly and the key is merely busy. */
    private static final long MIN_WAIT_NANOS = 3 * SECOND / 4;

    /** By chance, one of many keys has a short queue for a few turns. Only a crowd need not last for this many. */
    private static final int LASTING_TURNS = 15;

    /** If this many keys are hot, none has most of the harm, which then belongs to their pattern. */
    private static final int MANY_KEYS = 8;

    private static final int MAX_EXAMINED = 200;

    private record HotKey(KeyAccount account, int waiters, long sinceNanos, long waitNanos, long holdNanos) {}

    @Override
    public void examine(CheckRound now) {
        List<ReportedKey> longestQueues = now.tracker().keys().contended().values().stream()
                .filter(state -> state.waiters() > 1)
                .sorted(Comparator.comparingInt(ReportedKey::waiters).reversed())
                .limit(MAX_EXAMINED)
                .toList();
        Map<PatternAccount, List<HotKey>> byPattern = new LinkedHashMap<>();
        for (ReportedKey state : longestQueues) {
            now.account()
                    .keys()
                    .of(state.key())
                    .filter(account -> now.causeOf(account).isEmpty()
                            && now.causeAt(state.key()).isEmpty())
                    .flatMap(account -> hotKey(account, state.waiters(), now))
                    .ifPresent(hot -> byPattern
                            .computeIfAbsent(hot.account().patternAccount(), _ -> new ArrayList<>())
                            .add(hot));
        }
        byPattern.forEach((pattern, all) -> {
            if (all.size() < MANY_KEYS || pattern.harm().filter(Harm::isLarge).isEmpty()) {
                report(pattern.pattern(), all, now);
            }
        });
    }

    private Optional<HotKey> hotKey(KeyAccount account, int waiters, CheckRound now) {
        Ledger ledger = account.ledger();
        Series queue = ledger.averages(slot -> slot.unexpected().waitedNanos(), TimeWindow.FIVE_MINUTES, now.nanos());
        int first = firstSlotOfQueue(queue, MIN_WAITERS);
        long sinceNanos =
                Math.max(account.contendedSinceNanos(), first <= 1 ? Long.MIN_VALUE : queue.nanosAt(first - 1));
        Gate gate = new Gate("hot key", account.key());
        if (first == queue.values().size()
                || !gate.passes(
                        !now.isWithin(MIN_DURATION_NANOS, Math.max(sinceNanos, queue.nanosAt(first))),
                        "the queue has not lasted")
                || !gate.passes(
                        waiters > Demand.FEW
                                || ledger.since(sinceNanos, now.nanos()).get(Item.WAITS) >= LASTING_TURNS,
                        "the queue has seen too few turns")) {
            return Optional.empty();
        }
        return Stream.of(now.nanos() - MIN_DURATION_NANOS, now.nanos() - TimeWindow.MINUTE.nanos(), sinceNanos)
                .flatMap(nanos ->
                        Convoy.at(account.key(), Math.max(nanos, sinceNanos), now.account(), now.nanos()).stream())
                .map(Convoy::turns)
                .filter(turns -> gate.passes(areOrdinary(turns), "the queue is not behind ordinary holds"))
                .findFirst()
                .filter(turns ->
                        gate.passes(turns.unexpected().meanWaitNanos() >= MIN_WAIT_NANOS, "the queue moves quickly"))
                .filter(turns -> gate.passes(isOwnFault(turns), "its holders wait for another key"))
                .map(turns -> new HotKey(account, waiters, sinceNanos, turns.meanWaitNanos(), turns.meanHoldNanos()));
    }

    /** A queue also builds up behind one long hold, and behind holds that are never released. */
    private static boolean areOrdinary(Tally turns) {
        return !turns.isDominatedByOneHold() && 2 * turns.get(Item.HELD_NANOS) >= turns.get(Item.OBSERVED_NANOS);
    }

    /** A key whose holders wait for another key is no bottleneck itself. */
    private static boolean isOwnFault(Tally turns) {
        return 2 * turns.get(Item.CAUSED_NANOS) >= turns.unexpected().waitedNanos()
                || turns.get(Item.CAUSED_NANOS) == 0;
    }

    /**
     * Returns the index in the time series since which the queue has always had at least this many waiters. Values that
     * were not observed (NaN) and the newest value may be lower.
     */
    private static int firstSlotOfQueue(Series queue, double waiters) {
        List<Double> lengths = queue.values();
        int first = lengths.size();
        for (int slot = lengths.size() - 1; slot >= 0; slot--) {
            if (lengths.get(slot) >= waiters) {
                first = slot;
            } else if (!lengths.get(slot).isNaN() && slot < lengths.size() - 1) {
                break;
            }
        }
        return first;
    }

    /** Clears the holders only if several were compared, and none holds much longer than the others. */
    private static boolean doHoldersTakeEqualTurns(HotKey hotKey) {
        List<Double> means = hotKey.account().chargesSince(hotKey.sinceNanos()).holds().stream()
                .filter(hold -> !hold.isRunning() || hold.heldNanos() > hotKey.holdNanos())
                .collect(Collectors.groupingBy(HoldRecord::client, Collectors.averagingLong(HoldRecord::heldNanos)))
                .values()
                .stream()
                .sorted()
                .toList();
        return means.size() > 1 && means.getLast() <= 2 * means.get((means.size() - 1) / 2);
    }

    private void report(KeyPattern pattern, List<HotKey> hotKeys, CheckRound now) {
        HotKey worst = hotKeys.getFirst();
        List<KeyAccount> accounts = hotKeys.stream().map(HotKey::account).toList();
        List<Key> keys = accounts.stream().map(KeyAccount::key).toList();
        List<Client> clients = keys.stream()
                .flatMap(key -> now.tree().waitsAt(key).stream())
                .map(Wait::client)
                .distinct()
                .toList();
        int requests = hotKeys.stream().mapToInt(HotKey::waiters).sum();
        Object subject = now.subjectOf(keys);
        long sinceNanos = hotKeys.stream().mapToLong(HotKey::sinceNanos).min().orElseThrow();
        Symptom symptom = new Symptom(FindingKind.HOT_KEY, pattern, Severity.WARNING, sinceNanos)
                .withSubject(subject)
                .keys(keys)
                .clients(clients)
                .withIntensity(requests)
                .addSentence(
                        keys.size() == 1 ? "hot.one" : "hot.many",
                        subject,
                        requests,
                        FindingMessage.span(worst.waitNanos()),
                        FindingMessage.span(worst.holdNanos()),
                        keys.size())
                .count("keys", keys.size())
                .count("waiting", requests)
                .count("blockedClients", clients.size())
                .seconds("waitSeconds", worst.waitNanos())
                .seconds("holdSeconds", worst.holdNanos())
                .withAdvice(new NextStep.ShowTimeline(keys.getFirst()), "hot.advice")
                .chart(() -> now.demandChart(keys));
        if (doHoldersTakeEqualTurns(worst)) {
            symptom.addSentence("hot.blameless");
        }
        now.reportCause(symptom.costing(accounts.stream().map(Cut::ledger).toList(), now.nanos()));
    }
}
