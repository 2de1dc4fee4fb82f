package io.ticketing.app.operations.analysis.account;

import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.ledger.Balance;
import io.ticketing.app.operations.analysis.ledger.Harm;
import io.ticketing.app.operations.analysis.ledger.Item;
import io.ticketing.app.operations.analysis.ledger.Ledger;
import io.ticketing.app.operations.analysis.ledger.Meter;
import io.ticketing.app.operations.analysis.ledger.Tally;
import io.ticketing.app.operations.analysis.locks.InsightLimits;
import io.ticketing.app.operations.analysis.locks.LockSpan;
import io.ticketing.app.operations.analysis.locks.LockTracker;
import io.ticketing.app.operations.analysis.nodes.ConnectionRefusals;
import io.ticketing.app.operations.analysis.periods.SumsWriter;
import io.ticketing.app.operations.analysis.series.Series;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.app.operations.state.Nodes;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The one place that counts and blames. It books what each request experienced, and charges each second of waiting and
 * each failure to the hold that stood in the way. It can be cut by server, host, pattern and key.
 *
 * <p>Times are from the local monotonic clock. Use this class only on the thread that feeds the tracker.
 */
public final class Account {
    private final LockTracker tracker;
    private final Books books;
    private final Obstacles obstacles;
    private final Bookkeeper bookkeeper;
    private final UsualWriter usual;
    private final SumsWriter sums;
    private final Holdings holdings;
    private final ConnectionRefusals refusalCounters = new ConnectionRefusals();

    /** Refusals can be reported long afterwards, which would distort the calm time of the server's ledger. */
    private final Ledger refusals;

    private List<ConnectionRefusals.Increment> newRefusals = List.of();
    private List<Cut> harmed = List.of();
    private Set<Cut> victims = Set.of();
    private long judgedNanos = Long.MIN_VALUE;
    private int regroupings;

    /** Opens an empty account, and subscribes it to the tracker's waits and holds. */
    public Account(LockTracker tracker, InsightLimits limits) {
        this.tracker = tracker;
        this.books = new Books(tracker, limits);
        Nesting nesting = new Nesting(books.patterns, limits.waits());
        this.obstacles = new Obstacles(tracker, books.patterns, nesting, limits);
        Blame blame = new Blame(tracker, books, obstacles, nesting);
        this.refusals = new Ledger(tracker.coverage());
        this.usual = new UsualWriter(books, tracker.coverage());
        this.sums = new SumsWriter(books.minutes);
        tracker.listen(books.patterns);
        tracker.listen(obstacles);
        this.holdings = new Holdings(books.patterns, tracker.coverage());
        // Only the console shows them, and only it keeps the figures of an hour.
        if (limits.windows().contains(TimeWindow.HOUR)) {
            tracker.listen(holdings);
        }
        this.bookkeeper = tracker.listen(new Bookkeeper(tracker, books, obstacles, nesting, blame));
    }

    /** Starts from the journal's usual values. Call this before each update. It costs nothing while they stay the same. */
    public void recall(Journal journal, long nowNanos) {
        if (books.patterns.recall(journal, nowNanos)) {
            followRegrouping();
        }
    }

    /** Returns the entries of what is usual that should be written now. The journal must have been {@linkplain #recall recalled}. */
    public List<JournalEntry> usualEntries(Journal journal, long nowNanos, long presentNanos) {
        return usual.due(journal, nowNanos, presentNanos);
    }

    /** Makes the account also sum up the minutes of this clock, which only a monitor needs. */
    public void sumUpBy(ClockMapping serversClock) {
        books.minutes.follow(serversClock);
    }

    /** Returns the entries of the periods' sums that should be written now. */
    public List<JournalEntry> sumsEntries(Journal journal, int leaderSlot) {
        return sums.due(journal, leaderSlot);
    }

    /** Books the waits that are still running, as far as the server has been observed. */
    public void bookUntil(long nowNanos) {
        books.patterns.update(nowNanos);
        followRegrouping();
        bookkeeper.bookRunningWaits(nowNanos);
        books.minutes.observe(tracker.coverage(), nowNanos);
    }

    private void followRegrouping() {
        if (regroupings != books.patterns.regroupings()) {
            regroupings = books.patterns.regroupings();
            obstacles.all().forEach(ChargedHold::reclassify);
            books.keys.reclassify();
            judgedNanos = Long.MIN_VALUE;
        }
    }

    /** Books the connections that the nodes have refused since the last call. */
    public void bookRefusedConnections(Nodes nodes) {
        newRefusals = refusalCounters.read(nodes);
        for (ConnectionRefusals.Increment more : newRefusals) {
            books.hosts.refusedConnections(more);
            refusals.add(Item.REFUSED_CONNECTIONS, more.count(), more.toNanos());
        }
    }

    /**
     * Follows the running holds, and decides once in each slot of the ledgers who is being harmed. Call this about once a
     * second, while the keys and the events are up to date.
     */
    public void judge(long nowNanos) {
        obstacles.forgetEnded(nowNanos);
        Map<Cut, List<HoldRecord>> running = new HashMap<>();
        for (ChargedHold hold : obstacles.all()) {
            hold.noteQueue(tracker.queues().countAt(hold.key()));
            hold.informUsage(obstacles.isStuck(hold, nowNanos), nowNanos);
            hold.forEachVictim(
                    LockSpan.SpanOutcome.LASTS,
                    nowNanos,
                    (victim, record) -> running.computeIfAbsent(victim, _ -> new ArrayList<>())
                            .add(record));
        }
        victims.forEach(cut -> cut.setRunning(List.of()));
        running.forEach(Cut::setRunning);
        victims = running.keySet();
        if (judgedNanos < Ledger.slotOf(nowNanos)) {
            judgedNanos = nowNanos;

            findHarm(nowNanos);
        }
    }

    private void findHarm(long nowNanos) {
        Map<PatternAccount, List<KeyAccount>> suspects =
                books.keys.chooseJudged(nowNanos).stream().collect(Collectors.groupingBy(KeyAccount::patternAccount));
        List<Cut> found = new ArrayList<>();
        for (PatternAccount pattern : patterns().all()) {
            List<KeyAccount> keys = suspects.getOrDefault(pattern, List.of());
            pattern.judge(nowNanos);
            keys.forEach(key -> key.judge(nowNanos));
            found.addAll(narrowest(pattern, keys, nowNanos));
            pattern.trafficChange().ifPresent(change -> books.markUnusual(pattern, change.sinceNanos(), nowNanos));
        }
        harmed = List.copyOf(found);
        harmed.forEach(cut -> cut.harm().filter(Harm::isUnusual).ifPresent(harm -> {
            books.markUnusual(cut, harm.sinceNanos(), nowNanos);
            books.markUnusual(cut.sourceOf(cut.chargesSince(harm.sinceNanos())), harm.sinceNanos(), nowNanos);
        }));
    }

    /** Harm belongs to a key if that key has most of it, or if it vanishes among the pattern's other keys. */
    private static List<Cut> narrowest(PatternAccount pattern, List<KeyAccount> judged, long nowNanos) {
        List<Cut> keys = judged.stream()
                .filter(key -> key.harm().isPresent())
                .map(Cut.class::cast)
                .toList();
        Optional<Harm> ofPattern = pattern.harm();
        if (ofPattern.isEmpty()) {
            return keys;
        }
        long sinceNanos = pattern.periodsOf(ofPattern.get()).getFirst();
        double mostNanos = Charges.MOST
                * pattern.ledger().since(sinceNanos, nowNanos).unexpected().lostNanos();
        return keys.stream()
                .filter(key ->
                        key.harm().orElseThrow().isLarge() || !ofPattern.get().isLarge())
                .filter(key ->
                        key.ledger().since(sinceNanos, nowNanos).unexpected().lostNanos() >= mostNanos)
                .findFirst()
                .map(List::of)
                .orElseGet(() -> ofPattern.get().isLarge()
                        ? List.of(pattern)
                        : Stream.concat(Stream.of(pattern), keys.stream()).toList());
    }

    /** Returns when the harm was last judged, or {@link Long#MIN_VALUE}. */
    public long judgedNanos() {
        return judgedNanos;
    }

    /** Returns the patterns and keys that were being harmed when they were last judged. A pattern precedes its keys. */
    public List<Cut> harmed() {
        return harmed;
    }

    /** Keeps the time of an incident out of what is usual for its keys. */
    public void markIncident(PatternAccount pattern, Optional<Key> key, long sinceNanos, long nowNanos) {
        Cut cut = key.map(this::cutOf).orElse(pattern);
        cut.noteIncident(nowNanos);
        pattern.ledger().markIncident(nowNanos);
        books.markUnusual(cut, sinceNanos, nowNanos);
    }

    /** Returns whether an incident goes on for this key, or for all of its pattern. */
    public boolean hasIncident(Key key, long nowNanos) {
        Cut cut = cutOf(key);
        return cut.hasIncidentAt(nowNanos) || cut.patternAccount().hasIncidentAt(nowNanos);
    }

    /** Returns the accounts of the hosts that were active in this window, in no particular order. */
    public List<ClientBalance> clientBalances(TimeWindow window, long nowNanos) {
        List<ClientBalance> clients = books.hosts.balances(window, nowNanos);
        Map<String, List<Balance>> ofNewHosts = new HashMap<>();
        clients.stream()
                .filter(client -> client.balance().usual().isEmpty())
                .forEach(client -> ofNewHosts.put(client.host(), new ArrayList<>()));
        if (ofNewHosts.isEmpty()) {
            return clients;
        }
        long beginNanos = window.beginNanos(nowNanos);
        for (PatternAccount pattern : patterns().all()) {
            List<String> hosts = pattern.clientsSince(beginNanos)
                    .map(Client::host)
                    .filter(ofNewHosts::containsKey)
                    .distinct()
                    .toList();
            if (!hosts.isEmpty()) {
                Balance balance = pattern.ledger().balance(beginNanos, nowNanos);
                hosts.forEach(host ->
                        ofNewHosts.computeIfAbsent(host, _ -> new ArrayList<>()).add(balance));
            }
        }
        return clients.stream()
                .map(client -> new ClientBalance(
                        client.host(), client.balance().measuredBy(ofNewHosts.getOrDefault(client.host(), List.of()))))
                .toList();
    }

    /** Returns the tracker whose waits and holds are booked here. */
    public LockTracker tracker() {
        return tracker;
    }

    public Ledger server() {
        return books.server;
    }

    /** Returns a meter of the whole server. A new one counts only what happens from {@code sinceNanos} on. */
    public Meter meter(long windowNanos, long sinceNanos) {
        return books.meter(windowNanos, sinceNanos);
    }

    public HostAccounts hosts() {
        return books.hosts;
    }

    public Holdings holdings() {
        return holdings;
    }

    public PatternAccounts patterns() {
        return books.patterns;
    }

    public KeyAccounts keys() {
        return books.keys;
    }

    /** Returns the ledger of the refused connections. */
    public Ledger refusals() {
        return refusals;
    }

    /** Returns the refused connections that were booked last. */
    public List<ConnectionRefusals.Increment> newRefusals() {
        return newRefusals;
    }

    /** Returns the running holds that have stood in the way of a request in the last ten minutes. */
    public List<ChargedHold> chargedHolds() {
        return obstacles.all();
    }

    /** Returns the narrowest cut that is kept for a key: its own account, or else that of its pattern. */
    public Cut cutOf(Key key) {
        return keys().of(key).<Cut>map(own -> own).orElseGet(() -> patterns().of(key));
    }

    public Optional<ChargedHold> chargedHoldOf(Key key) {
        return obstacles.knownAt(key);
    }

    /** Returns whether waiting for a key, even in vain, is normal for its use. */
    public boolean isWaitingNormal(Key key) {
        return obstacles.isWaitingNormal(key);
    }

    /** Returns who waits for whom at this moment, or did when the server last answered. */
    public WaitTree waitTree(long nowNanos) {
        return new WaitTree(tracker, obstacles, tracker.coverage().toNanos(nowNanos));
    }

    public ServiceLevel serviceLevel(long nowNanos) {
        long fromNanos = TimeWindow.FIVE_MINUTES.beginNanos(nowNanos);
        Tally all = server().since(fromNanos, nowNanos);
        return new ServiceLevel(
                all.get(Item.OBSERVED_NANOS),
                all.get(Item.GRANTS),
                all.failures(),
                all.get(Item.REFUSED_TRIES),
                all.get(Item.STANDBY_GRANTS),
                server().waits().in(TimeWindow.FIVE_MINUTES, nowNanos).p99Nanos(),
                refusals.since(fromNanos, nowNanos).get(Item.REFUSED_CONNECTIONS),
                bookkeeper.waitingRequests());
    }

    /** Returns the longest wait, in seconds, for each slot of the last hour. */
    public Series longestWaits(long nowNanos) {
        return bookkeeper.longestWaits(nowNanos);
    }
}
