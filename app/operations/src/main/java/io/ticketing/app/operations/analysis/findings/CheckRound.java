package io.ticketing.app.operations.analysis.findings;

import io.ticketing.app.operations.analysis.account.Item;
import io.ticketing.app.operations.analysis.account.Ledger;
import io.ticketing.app.operations.analysis.account.Tally;
import io.ticketing.app.operations.analysis.attribution.Account;
import io.ticketing.app.operations.analysis.attribution.ChargedHold;
import io.ticketing.app.operations.analysis.attribution.PatternAccount;
import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.locks.Wait;
import io.ticketing.app.operations.analysis.series.Series;
import io.ticketing.app.operations.analysis.statistics.activity.Activity;
import io.ticketing.app.operations.settings.names.Expectation;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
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

    private static final int MAX_KEYS_IN_A_CHART = 500;

    private final Observations observations;
    private final ConsoleState state;
    private final EpisodeTracker tracker;
    private final long nanos;
    private final List<Symptom> symptoms = new ArrayList<>();
    private final Map<Key, Symptom> causes = new HashMap<>();
    private final Map<PatternAccount, Symptom> patternCauses = new HashMap<>();
    private @Nullable Map<Client, List<BlockedGrant>> blocked;
    private @Nullable Map<Client, NavigableSet<Long>> waitsForOthers;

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

    /** Reports a finding as the cause of all waiting for its keys. */
    void reportCause(Symptom symptom) {
        report(symptom);
        symptom.keys().forEach(key -> causes.putIfAbsent(key, symptom));
    }

    /** Reports some holds as the cause of all waiting behind them, with what that waiting has cost. */
    void reportHolds(Symptom symptom, List<BlockedGrant> roots) {
        List<BlockedGrant> behind = symptom.isWarning() ? behind(roots) : List.of();
        reportCause(symptom.keys(BlockedGrant.keysOf(roots))
                .keys(BlockedGrant.keysOf(behind))
                .count("blockedClients", 0)
                .count("waiting", 0)
                .withImpact(Impact.of(roots, behind, this)));
    }

    /**
     * Reports the cause of the harm of whole patterns, with what the harm has cost.
     *
     * @param explains selects the running holds that are part of this cause; any other may be a second problem
     */
    void reportPatterns(Symptom symptom, Collection<PatternAccount> accounts, Predicate<BlockedGrant> explains) {
        accounts.forEach(account -> patternCauses.putIfAbsent(account, symptom));
        List<BlockedGrant> roots = blockedGrants()
                .filter(grant -> accounts.contains(account().of(grant.hold().pattern())))
                .filter(explains)
                .toList();
        Stream.concat(roots.stream(), behind(roots).stream())
                .forEach(grant -> causes.putIfAbsent(grant.key(), symptom));
        symptom.aboutPatterns(
                accounts.stream().map(account -> account.activity().pattern()).toList());
        report(symptom.withImpact(impactOf(symptom, accounts.stream().map(PatternAccount::ledger))));
    }

    /** Returns what these ledgers have booked since a finding began. */
    Impact impactOf(Symptom symptom, Stream<Ledger> ledgers) {
        long sinceNanos = tracker.beganNanos(symptom);
        return ledgers.map(ledger -> Impact.of(ledger.since(sinceNanos, nanos))).reduce(Impact.NONE, Impact::plus);
    }

    /** Returns the holds that cannot end because their clients wait for these, directly or through others. */
    private List<BlockedGrant> behind(List<BlockedGrant> roots) {
        List<BlockedGrant> all = new ArrayList<>(roots);
        Set<Key> reached = new HashSet<>(BlockedGrant.keysOf(roots));
        Set<Client> visited = new HashSet<>();
        for (int next = 0; next < all.size(); next++) {
            startsByClient(observations
                            .tracker()
                            .queues()
                            .of(new Subject.OfKey(all.get(next).key()))
                            .stream())
                    .forEach((client, starts) -> {
                        if (visited.add(client)) {
                            blockedBy(client).stream()
                                    .filter(grant -> grant.isHeldUpBy(starts) && reached.add(grant.key()))
                                    .forEachOrdered(all::add);
                        }
                    });
        }
        return all.subList(roots.size(), all.size());
    }

    /** Returns whether a hold goes on because its holder waits for a key of another client. */
    boolean isVictim(BlockedGrant grant) {
        if (waitsForOthers == null) {
            waitsForOthers = startsByClient(
                    observations.tracker().queues().all().stream().filter(wait -> account()
                            .chargedHoldOf(wait.queued().keys().getFirst())
                            .filter(hold -> !hold.client().equals(wait.client()) && !hold.isWaitingNormal())
                            .isPresent()));
        }
        NavigableSet<Long> starts = waitsForOthers.get(grant.client());
        return starts != null && !grant.isHolderGone() && grant.isHeldUpBy(starts);
    }

    private static Map<Client, NavigableSet<Long>> startsByClient(Stream<Wait> waits) {
        return waits.collect(Collectors.groupingBy(
                Wait::client,
                LinkedHashMap::new,
                Collectors.mapping(Wait::sinceNanos, Collectors.toCollection(TreeSet::new))));
    }

    /** Returns what the table of names says about a key. */
    Expectation declared(Key key) {
        return observations.patterns().declared().of(key);
    }

    Account account() {
        return observations.account();
    }

    /** Returns the patterns for whose harm no check has reported a cause yet. */
    List<PatternAccount> unexplainedPatterns() {
        return account().patterns().stream()
                .filter(account -> !patternCauses.containsKey(account))
                .toList();
    }

    Optional<Symptom> causeOf(PatternAccount account) {
        return Optional.ofNullable(patternCauses.get(account));
    }

    /** Returns the grants that block other clients and that no check has explained yet. */
    Stream<BlockedGrant> blockedGrants() {
        return blockers().stream().flatMap(client -> blockedBy(client).stream());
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
            blocked = account().chargedHolds().stream()
                    .flatMap(hold -> blockedGrant(hold).stream())
                    .sorted(Comparator.comparingLong(grant -> grant.holder().grantedNanos()))
                    .collect(Collectors.groupingBy(BlockedGrant::client, LinkedHashMap::new, Collectors.toList()));
        }
        return blocked;
    }

    private Optional<BlockedGrant> blockedGrant(ChargedHold hold) {
        ReportedKey key = observations.tracker().keys().all().get(hold.key());
        ObservedHolder holder = key == null ? null : key.holder();
        if (key == null
                || holder == null
                || holder.fencingToken() != hold.fencingToken()
                || nanos - holder.grantedNanos() < SETTLED_NANOS
                || key.isExpiredAt(nanos)) {
            return Optional.empty();
        }
        return Optional.of(new BlockedGrant(
                key,
                holder,
                hold,
                nanos - holder.grantedNanos(),
                key.waiters() > 0 ? nanos : hold.demand().lastNanos()));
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

    /** Returns a chart of the failures in these ledgers, or else of the waiters, or else of the refused tries. */
    EvidenceChart harmChart(List<Ledger> ledgers) {
        Series failures = seriesOf(ledgers, slot -> slot.failures() * Check.SECOND);
        if (failures.highest() > 0) {
            return new EvidenceChart(EvidenceChart.Metric.REFUSALS, failures);
        }
        Series waiters = seriesOf(ledgers, slot -> slot.get(Item.WAITED_NANOS));
        return waiters.highest() > 0
                ? new EvidenceChart(EvidenceChart.Metric.WAITERS, waiters)
                : new EvidenceChart(
                        EvidenceChart.Metric.REFUSALS,
                        seriesOf(ledgers, slot -> slot.get(Item.REFUSED_TRIES) * Check.SECOND));
    }

    Series seriesOf(List<Ledger> ledgers, ToLongFunction<Tally> sum) {
        return ledgers.stream().map(ledger -> ledger.series(sum, nanos)).reduce(Series.NONE, Series::plus);
    }
}
