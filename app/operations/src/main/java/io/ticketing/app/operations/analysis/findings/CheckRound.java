package io.ticketing.app.operations.analysis.findings;

import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.locks.KeysByClient;
import io.ticketing.app.operations.analysis.locks.Wait;
import io.ticketing.app.operations.analysis.series.Samples;
import io.ticketing.app.operations.analysis.series.Series;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.analysis.statistics.activity.Activity;
import io.ticketing.app.operations.analysis.statistics.blocking.Blockage;
import io.ticketing.app.operations.analysis.statistics.pattern.PatternActivity;
import io.ticketing.app.operations.analysis.statistics.pattern.PatternTracker;
import io.ticketing.app.operations.analysis.statistics.pattern.TypicalHold;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.KeyMirror;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The inputs and results of running all checks once, at one instant. Each cause should be reported only once, so when a
 * check has explained why a key is blocked, later checks no longer see that key.
 */
final class CheckRound {
    /**
     * How old a grant must be before it can count as blocking other clients. Younger grants are ordinary traffic, and
     * the server's two streams (key states and events) may not agree on them yet.
     */
    private static final long SETTLED_NANOS = 2 * Check.SECOND;

    private static final int MIN_HOLDS_PER_KEY = 3;
    private static final int MAX_KEYS_IN_A_CHART = 500;

    private final Observations observations;
    private final ConsoleState state;
    private final EpisodeTracker tracker;
    private final long nanos;
    private final List<Symptom> symptoms = new ArrayList<>();
    private final Map<Key, Symptom> causes = new HashMap<>();
    private final Map<PatternActivity, Optional<TypicalHold>> typicalHolds = new HashMap<>();
    private @Nullable Map<Client, List<BlockedGrant>> blocked;

    CheckRound(Observations observations, ConsoleState state, EpisodeTracker tracker, long nanos) {
        this.observations = observations;
        this.state = state;
        this.tracker = tracker;
        this.nanos = nanos;
    }

    Observations observations() {
        return observations;
    }

    ConsoleState state() {
        return state;
    }

    /** Returns the instant at which the checks run, from the local monotonic clock. */
    long nanos() {
        return nanos;
    }

    /**
     * Returns whether at most {@code spanNanos} have passed since {@code sinceNanos}. Periods in which the server's
     * events were not seen do not count.
     */
    boolean isWithin(long spanNanos, long sinceNanos) {
        return observations.tracker().coverage().observedNanos(sinceNanos, nanos) <= spanNanos;
    }

    /**
     * Returns whether this problem is already being reported as a warning or as critical.
     *
     * @param identity distinguishes problems of the same kind; for example, the client that causes the problem
     */
    boolean isActive(FindingKind kind, Object identity) {
        return tracker.isActive(kind, identity);
    }

    void report(Symptom symptom) {
        symptoms.add(symptom);
    }

    /**
     * Reports a finding as the cause of all waiting for its keys. If a single-threaded client waits for one of those
     * keys, the problem also explains the waiting for the keys that this client holds.
     */
    void reportCause(Symptom symptom) {
        report(symptom);
        ArrayDeque<Key> next = new ArrayDeque<>(symptom.keys());
        Set<Client> victims = new HashSet<>();
        while (!next.isEmpty()) {
            Key key = next.removeFirst();
            causes.putIfAbsent(key, symptom);
            for (Wait wait : observations.tracker().queues().of(new Subject.OfKey(key))) {
                if (!wait.client().isConcurrent() && victims.add(wait.client())) {
                    List<Key> behind = blockedBy(wait.client()).stream()
                            .map(BlockedGrant::key)
                            .toList();
                    symptom.keys(behind);
                    next.addAll(behind);
                }
            }
        }
    }

    /**
     * Returns the problem that explains why this key is blocked, if an earlier check has reported one in this run of
     * the checks.
     */
    Optional<Symptom> causeAt(Key key) {
        return Optional.ofNullable(causes.get(key));
    }

    Set<Key> explainedKeys() {
        return causes.keySet();
    }

    List<Symptom> symptoms() {
        return symptoms;
    }

    /** Returns the clients that hold keys that other clients have asked for. */
    Set<Client> blockers() {
        return blocked().keySet();
    }

    /** Returns this client's grants that block other clients and that no check has explained yet, oldest first. */
    List<BlockedGrant> blockedBy(Client client) {
        return blocked().getOrDefault(client, List.of()).stream()
                .filter(grant -> !causes.containsKey(grant.key()))
                .toList();
    }

    private Map<Client, List<BlockedGrant>> blocked() {
        if (blocked == null) {
            KeyMirror keys = observations.tracker().keys();
            blocked = Stream.concat(
                            keys.contended().values().stream(),
                            observations.blockages().all().stream()
                                    .flatMap(blockage ->
                                            Stream.ofNullable(keys.all().get(blockage.key())))
                                    .filter(key -> key.waiters() == 0))
                    .flatMap(key -> blockedGrant(key).stream())
                    .sorted(Comparator.comparingLong(grant -> grant.holder().grantedNanos()))
                    .collect(Collectors.groupingBy(BlockedGrant::client, LinkedHashMap::new, Collectors.toList()));
        }
        return blocked;
    }

    private Optional<BlockedGrant> blockedGrant(ReportedKey key) {
        ObservedHolder holder = key.holder();
        if (holder == null || nanos - holder.grantedNanos() < SETTLED_NANOS || key.isExpiredAt(nanos)) {
            return Optional.empty();
        }
        Blockage blockage = observations.blockages().of(key.key()).orElse(null);
        if (blockage != null && blockage.hasGrantAfter(holder)) {
            return Optional.empty();
        }
        long firstNanos = Math.min(
                blockage == null ? Long.MAX_VALUE : blockage.firstWantedNanos(),
                key.waiters() > 0 ? key.oldestWaiterSinceNanos() : Long.MAX_VALUE);
        long lastNanos = key.waiters() > 0 || blockage == null ? nanos : blockage.lastWantedNanos();
        return firstNanos == Long.MAX_VALUE || lastNanos <= holder.grantedNanos()
                ? Optional.empty()
                : Optional.of(new BlockedGrant(
                        key,
                        holder,
                        observations.tracker().holds().clientOf(holder),
                        blockage,
                        Math.max(firstNanos, holder.grantedNanos()),
                        lastNanos));
    }

    long heldNanos(BlockedGrant grant) {
        return nanos - grant.holder().grantedNanos();
    }

    /**
     * Returns the typical hold time of the key. If too few holds of the key were counted, returns that of all keys with
     * the same pattern, such as {@code user:*}.
     */
    Optional<TypicalHold> typicalHold(Key key) {
        PatternActivity activity = observations.patterns().of(key);
        // OTHERS collects unrelated keys once there are too many key patterns, so it has no typical hold time.
        Optional<TypicalHold> ofPattern = activity.pattern().equals(PatternTracker.OTHERS)
                ? Optional.empty()
                : typicalHolds.computeIfAbsent(activity, _ -> activity.typicalHold(nanos));
        if (activity.onlyKey().isPresent()) {
            return ofPattern;
        }
        Samples own = observations
                .contention()
                .of(key, TimeWindow.HOUR, Long.MIN_VALUE, nanos)
                .holds();
        return own.count() >= MIN_HOLDS_PER_KEY ? TypicalHold.of(own) : ofPattern;
    }

    /**
     * Returns the key if there is only one, and otherwise the pattern (such as {@code user:*}) that most of the keys
     * have.
     */
    Object subjectOf(Collection<Key> keys) {
        if (keys.size() == 1) {
            return keys.iterator().next();
        }
        Map<KeyPattern, Long> counts = keys.stream()
                .limit(MAX_KEYS_IN_A_CHART)
                .collect(Collectors.groupingBy(
                        observations.patterns()::patternOf, LinkedHashMap::new, Collectors.counting()));
        return Collections.max(counts.entrySet(), Map.Entry.comparingByValue()).getKey();
    }

    /**
     * Returns what a message should list for these keys: the keys themselves if there are at most two, and otherwise
     * their patterns, such as {@code user:*}.
     */
    List<?> keysOrPatterns(Collection<Key> keys) {
        return keys.size() <= 2
                ? List.copyOf(keys)
                : keys.stream()
                        .limit(MAX_KEYS_IN_A_CHART)
                        .map(observations.patterns()::patternOf)
                        .distinct()
                        .toList();
    }

    Series queue(Key key) {
        return observations.queues().queue(key, observations.tracker().openWaits(), nanos);
    }

    /**
     * Returns a chart of the total queue length of these keys. If no request has queued, the chart shows the rate of
     * refused acquires instead.
     */
    EvidenceChart demandChart(Collection<Key> keys) {
        List<Key> some = keys.stream().limit(MAX_KEYS_IN_A_CHART).toList();
        Series waiters = some.stream().map(this::queue).reduce(Series.NONE, Series::plus);
        return waiters.highest() > 0 ? new EvidenceChart(EvidenceChart.Metric.WAITERS, waiters) : refusalsChart(some);
    }

    EvidenceChart refusalsChart(Collection<Key> keys) {
        return new EvidenceChart(
                EvidenceChart.Metric.REFUSALS,
                keys.stream()
                        .limit(MAX_KEYS_IN_A_CHART)
                        .flatMap(key -> observations.blockages().of(key).stream())
                        .map(blockage -> blockage.refusals(nanos))
                        .reduce(Series.NONE, Series::plus));
    }

    Activity activity() {
        return observations.activity().read(observations.tracker().openWaits(), nanos);
    }

    static List<Key> keysOf(Collection<BlockedGrant> grants) {
        return grants.stream().map(BlockedGrant::key).toList();
    }

    static NextStep.Release release(Collection<BlockedGrant> grants) {
        return new NextStep.Release(grants.stream()
                .limit(KeysByClient.MAX_LISTED)
                .map(BlockedGrant::state)
                .toList());
    }
}
