package io.ticketing.app.operations.analysis.findings;

import io.ticketing.app.operations.analysis.attribution.HoldRecord;
import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.locks.Wait;
import io.ticketing.app.operations.analysis.series.Series;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.analysis.statistics.blocking.Blockage;
import io.ticketing.app.operations.analysis.statistics.contention.ContentionTracker;
import io.ticketing.app.operations.analysis.statistics.contention.EventCounts;
import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds keys whose holders take turns while the queue never empties (a lock convoy). All such keys that match one
 * pattern, such as {@code user:*}, are reported as one problem.
 */
final class HotKeyCheck implements Check {
    /** How long a queue must last to be reported. A queue that drains sooner is only a burst. */
    private static final long MIN_DURATION_NANOS = 15 * SECOND;

    /**
     * The queue length from which a key is hot. In a queue that never empties, each request waits for as many holds as
     * there are waiters.
     */
    private static final double MIN_WAITERS = 3.2;

    private static final long MIN_WAIT_NANOS = 3 * SECOND / 4;
    private static final long NANOS_PER_MICRO = 1_000;
    private static final int MAX_EXAMINED = 200;
    private static final int MAX_REMEMBERED = 20_000;

    /**
     * When another check last explained each key. The queue behind a hung holder drains with many handovers, and must
     * not be reported as a hot key.
     */
    private final Map<Key, Long> explainedNanos = new BoundedMap<>(MAX_REMEMBERED, false);

    private Set<Key> hot = Set.of();

    private record Convoy(ReportedKey state, Blockage blockage, long sinceNanos, long waitNanos, long holdNanos) {}

    @Override
    public FindingKind kind() {
        return FindingKind.HOT_KEY;
    }

    @Override
    public long lingerNanos() {
        return 10 * SECOND;
    }

    @Override
    public void examine(CheckRound now) {
        now.explainedKeys().forEach(key -> explainedNanos.put(key, now.nanos()));
        List<Convoy> convoys = now.observations().tracker().keys().contended().values().stream()
                .filter(state -> state.waiters() >= 2 && isUnexplained(state.key(), now))
                .sorted(Comparator.comparingInt(ReportedKey::waiters).reversed())
                .limit(MAX_EXAMINED)
                .flatMap(
                        state -> now
                                .observations()
                                .blockages()
                                .of(state.key())
                                .flatMap(blockage -> convoy(state, blockage, now))
                                .stream())
                .toList();
        hot = convoys.stream().map(convoy -> convoy.state().key()).collect(Collectors.toSet());
        convoys.stream()
                .collect(Collectors.groupingBy(
                        convoy -> now.observations()
                                .patterns()
                                .patternOf(convoy.state().key()),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .forEach((pattern, all) -> report(pattern, all, now));
    }

    private static boolean isUnexplained(Key key, CheckRound now) {
        return now.causeOf(now.account().of(key)).isEmpty()
                && now.account()
                        .chargedHoldOf(key)
                        .filter(hold -> hold.isWaitingNormal()
                                || (hold.usage().mayBeLeader() && hold.demand().isHarmless()))
                        .isEmpty();
    }

    /** Clears the holders only if several were compared, and none holds much longer than the others. */
    private static boolean doHoldersTakeEqualTurns(Convoy convoy, CheckRound now) {
        Key key = convoy.state().key();
        List<Double> means = now.account().of(key).chargesSince(convoy.sinceNanos()).holds().stream()
                .filter(hold -> hold.key().equals(key) && (!hold.isRunning() || hold.heldNanos() > convoy.holdNanos()))
                .collect(Collectors.groupingBy(HoldRecord::client, Collectors.averagingLong(HoldRecord::heldNanos)))
                .values()
                .stream()
                .sorted()
                .toList();
        return means.size() > 1 && means.getLast() <= 2 * means.get((means.size() - 1) / 2);
    }

    private Optional<Convoy> convoy(ReportedKey state, Blockage blockage, CheckRound now) {
        Key key = state.key();
        Long explained = explainedNanos.get(key);
        if (blockage.episodeHolds() < 2
                || now.nanos() - blockage.episodeSinceNanos() < MIN_DURATION_NANOS
                || (explained != null && now.isWithin(MIN_DURATION_NANOS, explained))) {
            return Optional.empty();
        }
        // A key that is already hot needs to reach only half the limits to stay hot, so that the report does not flap.
        double share = hot.contains(key) ? 0.5 : 1;
        Series queue = now.queue(key);
        int first = firstSlotOfQueue(queue, share * MIN_WAITERS);
        if (first == queue.values().size() || (share == 1 && now.isWithin(MIN_DURATION_NANOS, queue.nanosAt(first)))) {
            return Optional.empty();
        }
        return recentTurns(key, queue.nanosAt(first), now)
                .map(turns -> new Convoy(
                        state,
                        blockage,
                        Math.max(blockage.episodeSinceNanos(), first <= 1 ? Long.MIN_VALUE : queue.nanosAt(first - 1)),
                        turns.waits().percentile(50) * NANOS_PER_MICRO,
                        turns.holds().percentile(50) * NANOS_PER_MICRO))
                .filter(convoy -> convoy.waitNanos() >= share * MIN_WAIT_NANOS);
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

    /**
     * Returns the key's statistics for the shortest recent time window in which at least two grants went to a waiter.
     */
    private static Optional<EventCounts> recentTurns(Key key, long queueSinceNanos, CheckRound now) {
        ContentionTracker contention = now.observations().contention();
        return Stream.concat(
                        Stream.of(contention.of(key, TimeWindow.MINUTE, now.nanos() - MIN_DURATION_NANOS, now.nanos())),
                        Stream.of(TimeWindow.values())
                                .map(window -> contention.of(key, window, queueSinceNanos, now.nanos())))
                .filter(turns -> turns.handovers() >= 2)
                .findFirst();
    }

    private void report(KeyPattern pattern, List<Convoy> convoys, CheckRound now) {
        Convoy worst = convoys.getFirst();
        List<Key> keys = convoys.stream().map(convoy -> convoy.state().key()).toList();
        List<Wait> waits = keys.stream()
                .flatMap(key -> now.observations().tracker().queues().of(new Subject.OfKey(key)).stream())
                .toList();
        List<Client> clients = waits.stream().map(Wait::client).distinct().toList();
        int requests =
                convoys.stream().mapToInt(convoy -> convoy.state().waiters()).sum();
        Object subject = now.subjectOf(keys);
        Symptom symptom = new Symptom(
                        kind(),
                        pattern,
                        Severity.WARNING,
                        convoys.stream().mapToLong(Convoy::sinceNanos).min().orElseThrow())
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
        if (doHoldersTakeEqualTurns(worst, now)) {
            symptom.addSentence("hot.blameless");
        }
        now.reportCause(symptom.withImpact(now.impactOf(
                symptom, Stream.of(now.account().of(keys.getFirst()).ledger()))));
    }
}
