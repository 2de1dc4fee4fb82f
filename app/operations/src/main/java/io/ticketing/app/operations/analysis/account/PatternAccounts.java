package io.ticketing.app.operations.analysis.account;

import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.grouping.PatternDetector;
import io.ticketing.app.operations.analysis.locks.EndedSpan;
import io.ticketing.app.operations.analysis.locks.Hold;
import io.ticketing.app.operations.analysis.locks.LockListener;
import io.ticketing.app.operations.analysis.locks.LockSpan;
import io.ticketing.app.operations.analysis.locks.LockTracker;
import io.ticketing.app.operations.analysis.locks.ReleaseAfterForce;
import io.ticketing.app.operations.analysis.locks.Wait;
import io.ticketing.app.operations.analysis.periods.Minutes;
import io.ticketing.app.operations.analysis.periods.PeriodRow;
import io.ticketing.app.operations.analysis.series.Series;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.analysis.usage.KeyProfile;
import io.ticketing.app.operations.analysis.usage.PatternUsage;
import io.ticketing.app.operations.analysis.usage.Usage;
import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.app.operations.settings.names.DeclaredKeys;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.app.operations.state.clients.HandOwners;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.proto.UsualEntry;
import io.ticketing.observer.proto.UsualGrouping;
import io.ticketing.protocol.Key;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Keeps the account of each key pattern, such as {@code user:*}, regardless of the number of keys. Beyond
 * {@value #MAX_PATTERNS} patterns, new patterns are counted together as {@link #OTHERS} until idle patterns have been
 * evicted. This class is not thread-safe.
 */
public final class PatternAccounts implements LockListener {
    /** The overflow pattern, which collects the keys of all patterns beyond the limit. */
    public static final KeyPattern OTHERS = new KeyPattern(PeriodRow.OTHERS);

    private static final int MAX_PATTERNS = 500;
    /** No shorter lease than twice this time is suggested, so a younger hold cannot outlast a suggestion. */
    private static final long OLD_GRANT_NANOS = TimeUnit.SECONDS.toNanos(7);

    private static final long QUIET_NANOS = TimeWindow.FIVE_MINUTES.nanos();

    private static final long EXPLANATION_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final LockTracker tracker;
    private final Minutes minutes;
    private final Deque<EndedSpan> releasedElsewhere = new ArrayDeque<>();
    private final PatternDetector detector = new PatternDetector();
    private final Memory memory = new Memory(detector);

    /** When each pattern last had a delay that passed by itself. That outlasts its account. */
    private final Map<KeyPattern, Long> passedNanos = new BoundedMap<>(2 * MAX_PATTERNS, true);

    /** The patterns that have become part of others, until the journal has been told. */
    private final Set<KeyPattern> retired = BoundedMap.newSet(2 * MAX_PATTERNS, false);

    private Map<KeyPattern, PatternAccount> accounts = new LinkedHashMap<>();
    private final HeldKeys heldInAll;
    private long endedOlderHolds;
    private long startNanos = Long.MAX_VALUE;
    private int groupedVersion;
    private int regroupings;
    private DeclaredKeys declared = DeclaredKeys.NONE;
    private Set<Long> ownTokens = Set.of();
    private long scannedNanos = Long.MIN_VALUE;
    private long groupedNanos = Long.MIN_VALUE;
    private long latestNanos;
    private boolean namesItsOwnPrefixes;

    PatternAccounts(LockTracker tracker, Minutes minutes) {
        this.tracker = tracker;
        this.minutes = minutes;
        this.heldInAll = new HeldKeys(TimeWindow.HOUR.nanos(), tracker.coverage());
    }

    /** Sets what the table of names says about keys. */
    public void declare(DeclaredKeys next) {
        if (next.equals(declared)) {
            return;
        }
        declared = next;
        usePrefixes();
        accounts.values().forEach(account -> account.declare(next));
        regroupings++;
    }

    /** A reader groups keys as the monitor's table of names does, or it would not find their usual values. */
    private void usePrefixes() {
        detector.usePrefixes(Stream.concat(
                        declared.prefixes().stream(), namesItsOwnPrefixes ? Stream.empty() : memory.namedPrefixes())
                .distinct()
                .toList());
        memory.index();
    }

    /** A writer must not take prefixes from the journal, or one that has left its table of names would stay for ever. */
    void useOnlyDeclaredPrefixes() {
        if (!namesItsOwnPrefixes) {
            namesItsOwnPrefixes = true;
            usePrefixes();
        }
    }

    /** Starts from the journal's usual values, and returns whether an open account has changed. */
    boolean recall(Journal journal, long nowNanos) {
        latestNanos = nowNanos;
        if (!memory.read(journal)) {
            return false;
        }
        int before = regroupings;
        usePrefixes();
        if (detector.version() != groupedVersion) {
            regroup(nowNanos);
        }
        recallAll();
        return regroupings != before;
    }

    private void recallAll() {
        for (PatternAccount account : accounts.values()) {
            Recollection next = recollectionOf(account.pattern());
            if (account.canLearnFrom(next)) {
                account.recall(next);
                regroupings++;
            }
        }
    }

    private Recollection recollectionOf(KeyPattern pattern) {
        return memory.of(pattern, tracker.coverage().fromNanos(latestNanos), latestNanos);
    }

    /** Returns when one of a pattern's keys was last granted, as far as the events or the journal tell. */
    public OptionalLong lastGrantNanos(KeyPattern pattern) {
        PatternAccount account = accounts.get(pattern);
        long nanos = Math.max(
                account == null ? Long.MIN_VALUE : account.lastGrantNanos(),
                Math.min(latestNanos, memory.latestNanos(pattern, UsualEntry::getLastGrantMillis)));
        return nanos == Long.MIN_VALUE ? OptionalLong.empty() : OptionalLong.of(nanos);
    }

    /** Returns whether a pattern has an account, or usual values in the journal. */
    public boolean isKnown(KeyPattern pattern) {
        return accounts.containsKey(pattern) || memory.patterns().contains(pattern);
    }

    /** Returns the patterns that only the journal knows, the last used first. */
    public List<KeyPattern> onlyRemembered() {
        return memory.patterns().stream()
                .filter(pattern -> !accounts.containsKey(pattern) && !retired.contains(pattern))
                .limit(MAX_PATTERNS)
                .toList();
    }

    /** Notes that a delay of this pattern has passed by itself. */
    public void notePassedDelay(KeyPattern pattern, long nowNanos) {
        passedNanos.put(pattern, nowNanos);
    }

    /** Returns when a delay of this pattern last passed by itself, or {@link Long#MIN_VALUE}. */
    public long passedDelayNanos(KeyPattern pattern) {
        return Math.max(
                passedNanos.getOrDefault(pattern, Long.MIN_VALUE),
                memory.latestNanos(pattern, UsualEntry::getPassedDelayMillis));
    }

    UsualGrouping groupingOf(KeyPattern pattern) {
        return detector.groupingOf(pattern);
    }

    Memory memory() {
        return memory;
    }

    /** Returns the patterns that have become part of others. The caller removes those that it has dealt with. */
    Set<KeyPattern> retired() {
        return retired;
    }

    public DeclaredKeys declared() {
        return declared;
    }

    /** Sets the tokens of the console's own locks. An operator's lease says nothing about the use of a key. */
    public void setOwnTokens(Set<Long> tokens) {
        ownTokens = tokens;
    }

    /** Returns how the keys are used that have this key's pattern and about its lease. */
    public Usage usageOf(Key key) {
        ObservedHolder holder = tracker.keys().holder(key);
        PatternUsage usage = of(key).usage();
        return holder == null || ownTokens.contains(holder.fencingToken()) || HandOwners.isByHand(holder.owner())
                ? usage.commonest()
                : usage.withLease(TimeUnit.MILLISECONDS.toNanos(holder.leaseMillis()));
    }

    /** Returns what is normal for a key. */
    public KeyProfile profileOf(Key key) {
        PatternUsage usage = of(key).usage();
        return usage.profile(usageOf(key), usage.knownTimesOf(key), declared.of(key));
    }

    /** Returns the pattern that takes the place of this one because of a prefix in the table of names, or else this one. */
    public KeyPattern named(KeyPattern pattern) {
        return detector.named(pattern);
    }

    public KeyPattern patternOf(Key key) {
        return detector.of(key);
    }

    /** Returns the group under which all views list a key: its pattern, or {@link #OTHERS} if there is no room for that. */
    public KeyPattern groupOf(Key key) {
        KeyPattern pattern = detector.of(key);
        return accounts.size() < MAX_PATTERNS || accounts.containsKey(pattern) ? pattern : OTHERS;
    }

    /** Returns a number that rises whenever the keys are regrouped. A stored result of {@link #groupOf} is then stale. */
    public int regroupings() {
        return regroupings;
    }

    /** Returns the account of a key's pattern, and opens it if necessary. */
    public PatternAccount of(Key key) {
        KeyPattern group = groupOf(key);
        PatternAccount known = accounts.get(group);
        if (known == null) {
            known = open(group, key);
            known.recall(recollectionOf(group));
        }
        return known;
    }

    private PatternAccount open(KeyPattern group, Key example) {
        return accounts.computeIfAbsent(group, _ -> {
            PatternAccount account = new PatternAccount(group, example, tracker.coverage());
            account.declare(declared);
            retired.remove(group);
            return account;
        });
    }

    /** Returns this account, or the one that has taken its keys if it was merged or closed. */
    public PatternAccount current(PatternAccount account) {
        return account.equals(accounts.get(account.pattern())) ? account : of(account.example());
    }

    /** Returns a view of the accounts of all patterns, in no particular order. */
    public Collection<PatternAccount> all() {
        return Collections.unmodifiableCollection(accounts.values());
    }

    @Override
    public void queued(Wait wait) {
        refused(wait.queued(), wait.client());
    }

    @Override
    public void refused(ReportedEvent event, Client client) {
        event.keys().forEach(key -> of(key).used(key, client, 0, event.atNanos()));
    }

    @Override
    public void granted(Hold hold) {
        ReportedEvent grant = hold.grant();
        heldInAll.grow(grant.keys().size(), grant.atNanos());
        for (Key key : grant.keys()) {
            detector.granted(key, !hold.wasTried(), grant.atNanos());
            of(key).used(key, hold.client(), 1, grant.atNanos());
        }
    }

    @Override
    public void holdEnded(EndedSpan hold) {
        long atNanos = hold.span().toNanos();
        heldInAll.grow(-hold.span().keys().size(), atNanos);
        endedOlderHolds += hold.span().beginSeen() ? 0 : hold.span().keys().size();
        for (Key key : hold.span().keys()) {
            PatternAccount account = of(key);
            account.used(key, hold.client(), -1, atNanos);
            if (hold.isByHand()) {
                continue;
            }
            boolean wasAbandoned = hold.span().outcome() == LockSpan.SpanOutcome.EXPIRED
                    && !account.usage().withLease(hold.leaseNanos()).isSeldomReleased();
            account.rounds().holdEnded(key, hold, wasAbandoned);
            if (hold.span().outcome() == LockSpan.SpanOutcome.RELEASED_ELSEWHERE) {
                releasedElsewhere.add(hold);
            } else if (!wasAbandoned && hold.span().outcome() != LockSpan.SpanOutcome.FORCED) {
                account.noteEnded(hold.lastedNanos());
            }
        }
    }

    /** A release from another host ends work that was handed over, unless an operator soon explains it. */
    private void noteHandedOver(long nowNanos) {
        while (!releasedElsewhere.isEmpty()
                && releasedElsewhere.getFirst().span().toNanos() < nowNanos - EXPLANATION_NANOS) {
            EndedSpan hold = releasedElsewhere.removeFirst();
            if (hold.span().explanationIn(tracker.releases()).isEmpty()) {
                hold.span().keys().forEach(key -> of(key).noteEnded(hold.lastedNanos()));
            }
        }
    }

    @Override
    public void releasedAfterForce(ReleaseAfterForce release) {
        of(release.key()).noteEnded(release.untilNanos() - release.grantedNanos());
    }

    @Override
    public void heldChanged(Key key, int change) {
        HeldKeys held = of(key).held();
        held.set(held.count() + change);
    }

    @Override
    public void keysReplaced() {
        accounts.values().forEach(account -> account.held().set(0));
        for (ReportedKey state : tracker.keys().all().values()) {
            if (state.holder() != null) {
                heldChanged(state.key(), 1);
            }
        }
    }

    /**
     * Merges patterns that have turned out to be the same, and samples the number of held keys. This method is called
     * about once a second.
     */
    void update(long nowNanos) {
        noteHandedOver(nowNanos);
        latestNanos = nowNanos;
        boolean isFull = accounts.size() >= MAX_PATTERNS && nowNanos > groupedNanos + QUIET_NANOS;
        if (detector.version() != groupedVersion || isFull) {
            regroup(nowNanos);
        }
        heldInAll.set(tracker.keysLeftOut()
                + accounts.values().stream()
                        .mapToInt(account -> account.held().count())
                        .sum());
        if (tracker.keys().isRead()) {
            findHeldAtStart(nowNanos);
            heldInAll.sample(nowNanos);
            if (tracker.keysLeftOut() == 0) {
                accounts.values().forEach(account -> account.held().sample(nowNanos));
            }
        }
    }

    /** After missed events, or in a history that omits keys, the holds that are older than the events cannot be counted. */
    private void findHeldAtStart(long nowNanos) {
        long firstNanos = tracker.coverage().fromNanos(nowNanos);
        if (firstNanos < startNanos
                && tracker.isCurrent()
                && tracker.missedEvents() == 0
                && tracker.keysLeftOut() == 0) {
            startNanos = firstNanos;
            long stillHeld = tracker.keys().all().values().stream()
                    .flatMap(state -> Stream.ofNullable(state.holder()))
                    .filter(holder -> holder.grantedNanos() < firstNanos
                            && tracker.holds().get(holder.fencingToken()) == null)
                    .count();
            heldInAll.setStart(endedOlderHolds + stillHeld, nowNanos);
        }
    }

    /** Returns how many keys had a holder in the last hour. */
    public Series heldInAll(long nowNanos) {
        return heldInAll.series(nowNanos);
    }

    private void regroup(long nowNanos) {
        groupedVersion = detector.version();
        groupedNanos = nowNanos;
        regroupings++;
        Map<KeyPattern, PatternAccount> before = accounts;
        accounts = new LinkedHashMap<>();
        if (before.size() >= MAX_PATTERNS) {
            before.values()
                    .removeIf(
                            account -> account.held().count() == 0 && account.lastUsedNanos() < nowNanos - QUIET_NANOS);
        }
        List<PatternAccount> merged = new ArrayList<>();
        before.forEach((pattern, history) -> {
            if (pattern.equals(OTHERS) || detector.isCurrent(pattern, history.example())) {
                accounts.put(pattern, history);
            } else {
                merged.add(history);
            }
        });
        for (PatternAccount history : merged) {
            retired.add(history.pattern());
            KeyPattern wider = groupOf(history.example());
            open(wider, history.example()).merge(history, nowNanos);
            minutes.merge(history.pattern(), wider, nowNanos);
        }
        recallAll();
        keysReplaced();
    }

    /**
     * Returns the patterns that have held keys or were used within this window, in no particular
     * order.
     */
    public List<PatternAccount> usedWithin(TimeWindow window, long nowNanos) {
        findOldestGrants(nowNanos);
        return accounts.values().stream()
                .filter(account -> account.held().count() > 0 || account.lastUsedNanos() >= nowNanos - window.nanos())
                .toList();
    }

    /** Visits all keys, and so runs only as often as needed to notice a hold before it outlasts a suggested lease. */
    private void findOldestGrants(long nowNanos) {

        if (nowNanos < scannedNanos + OLD_GRANT_NANOS) {
            return;
        }
        scannedNanos = nowNanos;
        Map<PatternAccount, Long> oldest = new HashMap<>();
        for (ReportedKey state : tracker.keys().all().values()) {
            ObservedHolder holder = state.holder();
            if (holder != null
                    && nowNanos - holder.grantedNanos() >= OLD_GRANT_NANOS
                    && !HandOwners.isByHand(holder.owner())) {
                oldest.merge(of(state.key()), holder.grantedNanos(), Math::min);
            }
        }
        accounts.values().forEach(account -> account.setOldestGrant(oldest.getOrDefault(account, Long.MAX_VALUE)));
    }
}
