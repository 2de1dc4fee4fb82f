package io.ticketing.app.diagnosis;

import io.ticketing.app.insight.activity.Activity;
import io.ticketing.app.insight.blocking.Blockage;
import io.ticketing.app.insight.client.Client;
import io.ticketing.app.insight.client.Subject;
import io.ticketing.app.insight.locks.KeysByClient;
import io.ticketing.app.insight.locks.Wait;
import io.ticketing.app.insight.pattern.KeyPattern;
import io.ticketing.app.insight.pattern.PatternActivity;
import io.ticketing.app.insight.pattern.PatternTracker;
import io.ticketing.app.insight.pattern.TypicalHold;
import io.ticketing.app.insight.series.Samples;
import io.ticketing.app.insight.series.Series;
import io.ticketing.app.insight.series.TimeWindow;
import io.ticketing.app.state.ConsoleState;
import io.ticketing.app.state.KeyMirror;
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
 * The context of one round of checks at one instant. Each cause should produce only one finding, so once a check has
 * explained why a key is blocked, later checks no longer see that key.
 */
final class CheckRound {
    /**
     * The age from which a grant can count as blocking. Younger grants are ordinary traffic, and the key's state and
     * the events may not agree on them yet.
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

    /** Returns the time of this round, from the local monotonic clock. */
    long nanos() {
        return nanos;
    }

    /**
     * Returns whether at most {@code spanNanos} of observed time have passed since {@code sinceNanos}. Time during an
     * outage is not counted.
     */
    boolean isWithin(long spanNanos, long sinceNanos) {
        return observations.tracker().coverage().observedNanos(sinceNanos, nanos) <= spanNanos;
    }

    /** Returns whether a finding with this kind and identity is already active as a warning or as critical. */
    boolean isActive(FindingKind kind, Object identity) {
        return tracker.isActive(kind, identity);
    }

    void report(Symptom symptom) {
        symptoms.add(symptom);
    }

    /**
     * Reports a symptom as the cause of all waiting for its keys. If a single-threaded client waits for one of those
     * keys, the symptom also explains the waiting for the keys that this client holds.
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

    /** Returns the symptom that explains why this key is blocked, if a check has reported one in this round. */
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

    /** Returns the typical hold time of the key, or that of its pattern if too few holds of the key were counted. */
    Optional<TypicalHold> typicalHold(Key key) {
        PatternActivity activity = observations.patterns().of(key);
        // Keys in the overflow pattern have nothing in common, so that pattern has no typical hold time.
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

    /** Returns the key if there is only one, and otherwise the most common pattern among the keys. */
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
     * Returns how a sentence names these keys: the keys themselves if there are at most two, and otherwise their
     * patterns.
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

    /** Returns a chart of the queue lengths of these keys, or of their refusals if no request has queued. */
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
