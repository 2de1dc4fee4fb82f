package io.ticketing.app.operations.analysis.findings.checks;

import io.ticketing.app.operations.analysis.account.Account;
import io.ticketing.app.operations.analysis.account.ChargedHold;
import io.ticketing.app.operations.analysis.account.Cut;
import io.ticketing.app.operations.analysis.account.HoldRecord;
import io.ticketing.app.operations.analysis.account.PatternAccount;
import io.ticketing.app.operations.analysis.account.PatternAccounts;
import io.ticketing.app.operations.analysis.account.WaitTree;
import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.findings.EvidenceChart;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.ledger.Cost;
import io.ticketing.app.operations.analysis.ledger.Item;
import io.ticketing.app.operations.analysis.ledger.Ledger;
import io.ticketing.app.operations.analysis.ledger.Tally;
import io.ticketing.app.operations.analysis.locks.LockTracker;
import io.ticketing.app.operations.analysis.series.Series;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.analysis.statistics.activity.Activity;
import io.ticketing.app.operations.settings.names.Expectation;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.ServerFacts;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The inputs and results of running all checks once, at one instant. The checks only read the account, and learn of each
 * other only through claims. Each harm is explained once: a finding claims the keys and the cuts of the account whose harm
 * it explains, and the checks that come after it look only at the rest.
 */
public final class CheckRound {
    /**
     * How old a grant must be before it can count as blocking other clients. Younger grants are ordinary traffic, and
     * the server's two streams (key states and events) may not agree on them yet.
     */
    private static final long SETTLED_NANOS = 2 * Check.SECOND;

    private static final int MAX_KEYS_IN_A_CHART = 500;

    private final Account account;
    private final ConsoleState state;
    private final Listed listed;
    private final long nanos;
    private final long presentNanos;
    private final List<Symptom> symptoms;
    private final Map<Key, Symptom> causesByKey = new HashMap<>();
    private final Map<Cut, Symptom> causesByCut = new HashMap<>();
    private @Nullable Map<Client, List<BlockedGrant>> blocked;
    private @Nullable WaitTree tree;

    /** Knows the findings of the rounds before. */
    public interface Listed {
        Optional<Severity> severityOf(FindingKind kind, Object identity);

        /** Returns the recent findings that are troubles of their own, and no first signs of one of this kind. */
        Stream<Finding> apartFrom(FindingKind kind);
    }

    public CheckRound(Account account, ConsoleState state, Listed listed, long nanos, long presentNanos) {
        this(account, state, listed, nanos, presentNanos, new ArrayList<>());
    }

    private CheckRound(
            Account account, ConsoleState state, Listed listed, long nanos, long presentNanos, List<Symptom> symptoms) {
        this.account = account;
        this.state = state;
        this.listed = listed;
        this.nanos = nanos;
        this.presentNanos = presentNanos;
        this.symptoms = symptoms;
    }

    /** Returns this round as the check of one kind sees it. The nodes are known up to the present, also while the events lag. */
    public CheckRound of(FindingKind kind) {
        return kind.isAboutNodes()
                ? new CheckRound(account, state, listed, presentNanos, presentNanos, symptoms)
                : this;
    }

    public LockTracker tracker() {
        return account.tracker();
    }

    public PatternAccounts patterns() {
        return account.patterns();
    }

    public ConsoleState state() {
        return state;
    }

    /** Returns the instant at which the checks run, from the local monotonic clock. */
    public long nanos() {
        return nanos;
    }

    /**
     * Returns whether at most {@code spanNanos} have passed since {@code sinceNanos}. Periods in which the server's
     * events were not seen do not count.
     */
    public boolean isWithin(long spanNanos, long sinceNanos) {
        return tracker().coverage().observedNanos(sinceNanos, nanos) <= spanNanos;
    }

    /** Returns whether the account has judged the harm in this round, which it does in about one of five. */
    public boolean isJudgement() {
        return account.judgedNanos() == nanos;
    }

    /** Returns the start of the period that the statistics of a window cover. */
    public long beginNanos(TimeWindow window) {
        return Math.max(window.beginNanos(nanos), tracker().coverage().fromNanos(nanos));
    }

    /**
     * Returns whether this problem is already being reported as a warning or as critical.
     *
     * @param identity distinguishes problems of the same kind; for example, the client that causes the problem
     */
    public boolean isActive(FindingKind kind, Object identity) {
        return listed.severityOf(kind, identity).orElse(Severity.NOTICE) != Severity.NOTICE;
    }

    /** Selects the holds of a cut that may be evidence for a finding of this kind, because no other finding blames them. */
    Predicate<HoldRecord> evidenceFor(FindingKind kind, Cut source) {
        Subject pattern = new Subject.OfPattern(source.patternAccount().pattern());
        List<Predicate<HoldRecord>> others = listed.apartFrom(kind)
                .filter(other -> other.isAbout(pattern))
                .map(Finding::blamedHolds)
                .toList();
        return hold -> others.stream().noneMatch(blamed -> blamed.test(hold));
    }

    public void report(Symptom symptom) {
        symptoms.add(symptom);
    }

    /** Reports a finding as the cause of all waiting for its keys. */
    public void reportCause(Symptom symptom) {
        report(symptom);
        symptom.keys().forEach(key -> claim(key, symptom));
    }

    /** Reports some holds as the cause of all waiting behind them, with their keys, the demand for those, and its cost. */
    void reportHolds(Symptom symptom, List<BlockedGrant> roots) {
        List<Key> keys = BlockedGrant.keysOf(roots);
        List<Key> behind = symptom.isWarning() ? tree().keysBehind(keys) : List.of();
        Map<ChargedHold, Cost> costs = new HashMap<>();
        roots.forEach(root -> costs.merge(root.hold(), tree().costOf(root.hold()), Cost::max));
        if (!roots.isEmpty()) {
            symptom.chart(() -> demandChart(keys))
                    .asked(roots.stream()
                            .anyMatch(root -> isWithin(Persistence.SILENCE_NANOS, root.lastWantedNanos())));
        }
        reportCause(symptom.keys(keys)
                .keys(behind)
                .count("blockedClients", 0)
                .count("waiting", 0)
                .blaming(Blocked.by(keys, behind, this), costs));
    }

    /**
     * Reports the cause of the harm of some keys or patterns, with what the harm has cost.
     *
     * @param sources the cuts whose holds cause the harm
     * @param explains selects the running holds of the sources that are part of this cause; any other may be a second problem
     */
    void reportHarm(
            Symptom symptom,
            List<? extends Cut> victims,
            List<? extends Cut> sources,
            Predicate<BlockedGrant> explains) {
        Set<Cut> all = new LinkedHashSet<>(victims);
        all.addAll(sources);
        all.forEach(cut -> claim(cut, symptom));
        // A hold that has only begun cannot be a second problem yet, and its queue is the one that the cause has built.
        List<Key> roots = account.chargedHolds().stream()
                .filter(hold -> sources.contains(hold.pattern()) || sources.contains(account.cutOf(hold.key())))
                .filter(hold -> causeAt(hold.key()).isEmpty()
                        && blockedGrant(hold).map(explains::test).orElse(true))
                .map(ChargedHold::key)
                .distinct()
                .toList();
        Blocked behindRoots = Blocked.by(roots, tree().keysBehind(roots), this);
        symptom.count("waitingBehind", behindRoots.waiting());
        List<Key> settled = blockedGrants()
                .map(BlockedGrant::key)
                .filter(Set.copyOf(roots)::contains)
                .toList();
        Stream.concat(settled.stream(), tree().keysBehind(settled).stream()).forEach(key -> claim(key, symptom));
        List<Ledger> ledgers = victims.stream().map(Cut::ledger).toList();
        report(symptom.explaining(all)
                .asked(!roots.isEmpty() || areAsked(ledgers))
                .costing(ledgers, nanos)
                .chart(() -> harmChart(ledgers)));
    }

    /** Returns whether requests still arrive or wait in any of these ledgers. */
    public boolean areAsked(List<Ledger> ledgers) {
        return ledgers.stream()
                .map(ledger -> Persistence.presentOf(ledger, nanos))
                .anyMatch(sums -> sums.requests() > 0 || sums.unexpected().waitedNanos() > 0);
    }

    /** Ends the round. A hold that a warning blames by name is no part of the wider trouble of its pattern. */
    public void finish() {
        Map<ChargedHold, Cost> blamed = new HashMap<>();
        symptoms.stream().filter(Symptom::isWarning).forEach(symptom -> blamed.putAll(symptom.holds()));
        symptoms.stream()
                .filter(symptom -> symptom.holds().isEmpty())
                .forEach(symptom -> symptom.leaveOut(blamed, this::keysOrPatterns));
    }

    public WaitTree tree() {
        if (tree == null) {
            tree = account.waitTree(nanos);
        }
        return tree;
    }

    /** Returns whether the waiting for a hold is charged to another hold, for which its holder waits. */
    boolean isVictim(BlockedGrant grant) {
        return !grant.isHolderGone() && tree().isHeldUp(grant.key());
    }

    /** Returns what the table of names says about a key. */
    public Expectation declared(Key key) {
        return patterns().declared().of(key);
    }

    public Account account() {
        return account;
    }

    public void claim(Key key, Symptom cause) {
        causesByKey.putIfAbsent(key, cause);
    }

    public void claim(Cut cut, Symptom cause) {
        causesByCut.putIfAbsent(cut, cause);
    }

    public int claimedKeys() {
        return causesByKey.size();
    }

    /** Returns the harmed keys and patterns for whose harm no check has reported a cause yet. */
    public List<Cut> unexplainedHarm() {
        return account.harmed().stream().filter(cut -> causeOf(cut).isEmpty()).toList();
    }

    /** Returns the grants that block other clients and that no check has explained yet. */
    Stream<BlockedGrant> blockedGrants() {
        return blocked().values().stream().flatMap(List::stream).filter(this::isUnexplained);
    }

    /**
     * Returns the problem that explains why this key is blocked, if an earlier check has reported one in this run of
     * the checks.
     */
    public Optional<Symptom> causeAt(Key key) {
        return Optional.ofNullable(causesByKey.get(key));
    }

    /** Does the same for the harm of this cut, or of the pattern that it is part of. */
    public Optional<Symptom> causeOf(Cut cut) {
        return Optional.ofNullable(causesByCut.getOrDefault(cut, causesByCut.get(cut.patternAccount())));
    }

    public boolean hasFound(FindingKind kind) {
        return symptoms.stream().anyMatch(symptom -> symptom.kind() == kind);
    }

    public List<Symptom> symptoms() {
        return symptoms;
    }

    /** Returns the clients that hold keys that other clients have asked for. */
    public Set<Client> blockers() {
        return blocked().keySet();
    }

    /** Returns this client's grants that block other clients and that no check has explained yet, oldest first. */
    List<BlockedGrant> blockedBy(Client client) {
        return blocked().getOrDefault(client, List.of()).stream()
                .filter(this::isUnexplained)
                .toList();
    }

    private boolean isUnexplained(BlockedGrant grant) {
        return causeAt(grant.key()).isEmpty();
    }

    private Map<Client, List<BlockedGrant>> blocked() {
        if (blocked == null) {
            blocked = account.chargedHolds().stream()
                    .flatMap(hold -> blockedGrant(hold).stream())
                    .sorted(Comparator.comparingLong(BlockedGrant::grantedNanos))
                    .collect(Collectors.groupingBy(BlockedGrant::client, LinkedHashMap::new, Collectors.toList()));
        }
        return blocked;
    }

    private Optional<BlockedGrant> blockedGrant(ChargedHold hold) {
        ReportedKey key = tracker().keys().all().get(hold.key());
        ObservedHolder holder = key == null ? null : key.holder();
        if (key == null
                || holder == null
                || holder.fencingToken() != hold.fencingToken()
                || nanos - holder.grantedNanos() < SETTLED_NANOS
                || key.isExpiredAt(nanos)) {
            return Optional.empty();
        }
        long wantedNanos = key.waiters() > 0 ? nanos : hold.demand().lastNanos();
        return Optional.of(new BlockedGrant(key, holder, hold, nanos, wantedNanos));
    }

    /**
     * Returns the key if there is only one, and otherwise the pattern (such as {@code user:*}) that most of the keys
     * have.
     */
    public Object subjectOf(Collection<Key> keys) {
        if (keys.size() == 1) {
            return keys.iterator().next();
        }
        Map<KeyPattern, Long> counts = keys.stream()
                .limit(MAX_KEYS_IN_A_CHART)
                .collect(Collectors.groupingBy(patterns()::patternOf, LinkedHashMap::new, Collectors.counting()));
        return Collections.max(counts.entrySet(), Map.Entry.comparingByValue()).getKey();
    }

    /**
     * Returns what a message should list for these keys: the keys themselves if there are at most two, and otherwise
     * their patterns, such as {@code user:*}.
     */
    public List<?> keysOrPatterns(Collection<Key> keys) {
        return keys.size() <= 2
                ? List.copyOf(keys)
                : keys.stream()
                        .limit(MAX_KEYS_IN_A_CHART)
                        .map(patterns()::patternOf)
                        .distinct()
                        .toList();
    }

    /**
     * Groups the cases of a check by application, keeping their order. Two patterns belong to one if they have a client's
     * host in common, and the table of names does not tell them apart. One finding never spans two teams that way.
     */
    public <T> List<List<T>> byApplication(List<T> cases, Function<T, PatternAccount> patternOf) {
        record Application<T>(Optional<String> prefix, Set<String> hosts, List<T> cases) {}
        if (cases.size() < 2) {
            return cases.stream().map(List::of).toList();
        }
        List<Application<T>> all = new ArrayList<>();
        for (T each : cases) {
            PatternAccount pattern = patternOf.apply(each);
            Optional<String> prefix = patterns().declared().prefixOf(pattern.example());
            Set<String> hosts = pattern.clientsSince(nanos - Recurrence.WINDOW_NANOS)
                    .map(Client::host)
                    .collect(Collectors.toSet());
            all.stream()
                    .filter(known -> known.prefix().equals(prefix) && !Collections.disjoint(known.hosts(), hosts))
                    .findFirst()
                    .ifPresentOrElse(
                            known -> known.cases().add(each),
                            () -> all.add(new Application<>(prefix, hosts, new ArrayList<>(List.of(each)))));
        }
        return all.stream().map(Application::cases).toList();
    }

    /** Returns the one of these patterns under which a finding of this kind is known, or else the first. */
    public KeyPattern identityAmong(FindingKind kind, Stream<PatternAccount> patterns) {
        List<KeyPattern> all = patterns.map(PatternAccount::pattern).toList();
        return all.stream()
                .filter(pattern -> listed.severityOf(kind, pattern).isPresent())
                .findFirst()
                .orElse(all.getFirst());
    }

    public Series queue(Key key) {
        return account.keys().queueOf(key, nanos);
    }

    /**
     * Returns a chart of the total queue length of these keys. If no request has queued, the chart shows the rate of
     * refused acquires instead.
     */
    public EvidenceChart demandChart(Collection<Key> keys) {
        List<Key> some = keys.stream().limit(MAX_KEYS_IN_A_CHART).toList();
        Series waiters = some.stream().map(this::queue).reduce(Series.NONE, Series::plus);
        return waiters.highest() > 0 ? new EvidenceChart(EvidenceChart.Metric.WAITERS, waiters) : refusalsChart(some);
    }

    public EvidenceChart refusalsChart(Collection<Key> keys) {
        return new EvidenceChart(
                EvidenceChart.Metric.REFUSALS,
                keys.stream()
                        .limit(MAX_KEYS_IN_A_CHART)
                        .flatMap(key -> account.keys().of(key).stream())
                        .map(own -> own.fullestLedger().rates(Tally::refusals, TimeWindow.FIVE_MINUTES, nanos))
                        .reduce(Series.NONE, Series::plus));
    }

    public Activity activity() {
        return Activity.of(account, List.of(), nanos);
    }

    /** Returns a chart of the failures in these ledgers, or else of the waiters, or else of the refused tries. */
    public EvidenceChart harmChart(List<Ledger> ledgers) {
        Series failures = ratesOf(ledgers, Tally::failures);
        if (failures.highest() > 0) {
            return new EvidenceChart(EvidenceChart.Metric.REFUSALS, failures);
        }
        Series waiters = sumOf(ledgers, ledger -> ledger.waiters(TimeWindow.FIVE_MINUTES, nanos));
        return waiters.highest() > 0
                ? new EvidenceChart(EvidenceChart.Metric.WAITERS, waiters)
                : new EvidenceChart(
                        EvidenceChart.Metric.REFUSALS, ratesOf(ledgers, slot -> slot.get(Item.REFUSED_TRIES)));
    }

    public EvidenceChart ratesChart(Ledger ledger, Item refusal) {
        return new EvidenceChart(EvidenceChart.Metric.REFUSALS, ratesOf(List.of(ledger), slot -> slot.get(refusal)));
    }

    public Series ratesOf(List<Ledger> ledgers, ToLongFunction<Tally> count) {
        return sumOf(ledgers, ledger -> ledger.rates(count, TimeWindow.FIVE_MINUTES, nanos));
    }

    private Series sumOf(List<Ledger> ledgers, Function<Ledger, Series> series) {
        return ledgers.stream().map(series).reduce(Series.NONE, Series::plus).completeAt(nanos);
    }

    /** Returns when the server started if it is a single server that does not persist its locks, and otherwise empty. */
    public static OptionalLong inMemoryServerStartNanos(ConsoleState state) {
        ServerFacts facts = state.facts();
        return state.nodes().isCluster()
                        || facts.statisticsNanos() == 0
                        || facts.welcome().getKeepsLocks()
                ? OptionalLong.empty()
                : OptionalLong.of(facts.startNanos());
    }
}
