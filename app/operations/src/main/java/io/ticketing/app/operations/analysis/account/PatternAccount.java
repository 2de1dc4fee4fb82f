package io.ticketing.app.operations.analysis.account;

import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.ledger.Bar;
import io.ticketing.app.operations.analysis.ledger.Cost;
import io.ticketing.app.operations.analysis.ledger.Harm;
import io.ticketing.app.operations.analysis.ledger.Item;
import io.ticketing.app.operations.analysis.ledger.Ledger;
import io.ticketing.app.operations.analysis.ledger.Plausible;
import io.ticketing.app.operations.analysis.ledger.Polling;
import io.ticketing.app.operations.analysis.ledger.Tally;
import io.ticketing.app.operations.analysis.ledger.TrafficChange;
import io.ticketing.app.operations.analysis.series.Coverage;
import io.ticketing.app.operations.analysis.usage.PatternUsage;
import io.ticketing.app.operations.platform.BoundedDeque;
import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.app.operations.settings.names.DeclaredKeys;
import io.ticketing.app.operations.settings.names.Expectation;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.proto.UsualEntry;
import io.ticketing.protocol.Key;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The account of the keys that match one pattern, such as {@code user:*}, with their use and their clients. Times are
 * from the local monotonic clock. This class is not thread-safe.
 */
public final class PatternAccount extends Cut {
    private static final int SAMPLE = 300;
    private static final int MAX_CLIENTS = 1_000;
    private static final int MAX_FAILURES = 1_000;

    /** A slow leak shows in five steps of a minute, and the newest minute is incomplete. */
    private static final long HELD_NANOS = TimeUnit.MINUTES.toNanos(6);

    /** After this time, traffic that has changed counts as normal. */
    private static final long CHANGE_NANOS = TimeUnit.MINUTES.toNanos(15);

    private final KeyPattern pattern;
    private final Key example;
    private final HeldKeys held;
    private final ArrayDeque<FailedRequest> lastFailures = new BoundedDeque<>(MAX_FAILURES);
    private final Map<Client, ClientCounts> byClient = new BoundedMap<>(MAX_CLIENTS, true);
    private final PatternUsage usage;
    private final PatternRounds rounds;
    private long longestDeclaredNanos;
    private long longestEndedNanos;
    private long oldestGrantNanos = Long.MAX_VALUE;
    private boolean hasOtherKeys;
    private long lastUsedNanos = Long.MIN_VALUE;
    private long lastGrantNanos = Long.MIN_VALUE;
    private long lastTightNanos = Long.MIN_VALUE;
    private boolean doRefusalsHurt;
    private Optional<TrafficChange> trafficChange = Optional.empty();
    private Recollection recollection = Recollection.NONE;
    private boolean isWritten;

    private static final class ClientCounts {
        long firstNanos = Long.MAX_VALUE;
        long lastNanos;
        long requests;

        long unreleased;
    }

    PatternAccount(KeyPattern pattern, Key example, Coverage coverage) {
        super(coverage, SAMPLE);
        this.pattern = pattern;
        this.example = example;
        this.rounds = new PatternRounds(example);
        this.held = new HeldKeys(HELD_NANOS, coverage);
        this.usage = new PatternUsage(!pattern.equals(PatternAccounts.OTHERS));
    }

    /**
     * Records a client's use of a key.
     *
     * @param change +1 for a grant, -1 for the end of a hold, and 0 for any other request
     */
    void used(Key key, Client client, int change, long atNanos) {
        noteKey(key);
        lastUsedNanos = Math.max(lastUsedNanos, atNanos);
        lastGrantNanos = change > 0 ? Math.max(lastGrantNanos, atNanos) : lastGrantNanos;
        held.grow(change, atNanos);
        ClientCounts counts =
                change < 0 ? byClient.get(client) : byClient.computeIfAbsent(client, _ -> new ClientCounts());
        if (counts != null) {
            if (change >= 0) {
                counts.firstNanos = Math.min(counts.firstNanos, atNanos);
                counts.lastNanos = atNanos;
                counts.requests++;
            }

            counts.unreleased += change;
        }
        if (change == 0) {
            rounds.asked(key, client, atNanos);
        }
    }

    void noteKey(Key key) {
        hasOtherKeys = hasOtherKeys || !key.equals(example);
    }

    /** Adds the account of another pattern that has turned out to be a special case of this one. */
    void merge(PatternAccount other, long nowNanos) {
        other.byClient.forEach((client, theirs) -> {
            ClientCounts counts = byClient.computeIfAbsent(client, _ -> new ClientCounts());
            counts.lastNanos = Math.max(counts.lastNanos, theirs.lastNanos);

            counts.firstNanos = Math.min(counts.firstNanos, theirs.firstNanos);
            counts.requests += theirs.requests;
            counts.unreleased += theirs.unreleased;
        });
        held.merge(other.held, nowNanos);
        other.lastFailures.forEach(lastFailures::addLast);
        ledger().merge(other.ledger(), nowNanos);
        usage.merge(other.usage);
        rounds.merge(other.rounds);
        noteEnded(other.longestEndedNanos);
        noteTightHold(other.lastTightNanos);
        hasOtherKeys = hasOtherKeys || other.hasOtherKeys || !other.example.equals(example);
        lastUsedNanos = Math.max(lastUsedNanos, other.lastUsedNanos);
        lastGrantNanos = Math.max(lastGrantNanos, other.lastGrantNanos);
    }

    /** Starts from the journal's values. They take the place of those that rest on less, so nothing counts twice. */
    void recall(Recollection next) {
        recollection = next;
        usage.recall(next.entries(), next.period());
        next.fill(ledger());
        for (UsualEntry entry : next.entries()) {
            rounds.recall(entry, next.entries().size() == 1, next.observedSinceNanos());
            noteEnded(Plausible.nanos(entry.getLongestHoldNanos()));
            Plausible.key(entry.getExample()).ifPresent(this::noteKey);
            hasOtherKeys |= entry.getOtherKeys();
        }
    }

    @Override
    void noteFailure(ReportedEvent answer) {
        lastFailures.addLast(FailedRequest.of(answer));
    }

    /**
     * Returns what requests have experienced from this instant on. An instant that is older than the ledger's slots
     * counts from the start of its minute.
     */
    public Cost costSince(long nanos, long nowNanos) {
        long slotNanos = Ledger.slotOf(nanos);
        // Only failures are timed singly. The rest of the slot's first part is taken to be like the slot before.
        Tally previous = Tally.sum(ledger().slices(Ledger.SLOT_NANOS, slotNanos - Ledger.SLOT_NANOS, slotNanos)
                .values());
        double share = (nanos - slotNanos) / (double) Ledger.SLOT_NANOS;
        Cost earlier = new Cost(
                count(one -> one.atNanos() >= slotNanos && one.atNanos() < nanos),
                Math.round(share * previous.get(Item.REFUSED_TRIES)),
                Math.round(share * previous.get(Item.WAITED_NANOS)),
                0);
        return Cost.of(ledger().since(nanos, nowNanos)).beyond(earlier);
    }

    /** Returns what the requests of a trouble have experienced. Its end must be within the ledger's slots. */
    public Cost costOf(long fromNanos, long endNanos, long nowNanos) {
        long nextNanos = Ledger.slotOf(endNanos) + Ledger.SLOT_NANOS;
        Cost slots = costSince(fromNanos, nowNanos).beyond(costSince(nextNanos, nowNanos));
        long late = count(one -> one.atNanos() >= nextNanos && one.belongsBefore(endNanos));
        long foreign = count(one -> one.atNanos() < nextNanos && !one.belongsBefore(endNanos));
        return slots.plus(new Cost(late, 0, 0, 0)).beyond(new Cost(foreign, 0, 0, 0));
    }

    private long count(Predicate<FailedRequest> test) {
        return lastFailures.stream().filter(test).count();
    }

    void noteWritten() {
        isWritten = true;
    }

    /** Returns whether the journal's entry may know more. An account that has been written would get back its own values. */
    boolean canLearnFrom(Recollection next) {
        return !isWritten && next.addsTo(recollection);
    }

    Recollection recollection() {
        return recollection;
    }

    long longestEndedNanos() {
        return longestEndedNanos;
    }

    @Override
    void judge(long nowNanos) {
        doRefusalsHurt = usage.commonest().isTried() && declared().mayBeMutex() && Polling.canHurt(ledger(), nowNanos);
        super.judge(nowNanos);
        trafficChange = trafficChange.filter(
                change -> nowNanos - change.sinceNanos() <= CHANGE_NANOS && change.lasts(ledger(), nowNanos));
        if (trafficChange.isEmpty()) {
            trafficChange = TrafficChange.find(ledger(), nowNanos);
        }
    }

    @Override
    public Optional<Harm> harmSince(long nanos, long nowNanos) {
        return harmReader(Bar.FINDING, nanos, nowNanos).worst(doRefusalsHurt);
    }

    /** Returns whether these keys are taken without waiting by clients that count on getting them. */
    public boolean doRefusalsHurt() {
        return doRefusalsHurt;
    }

    /** Returns the change of steady traffic that still lasts. */
    public Optional<TrafficChange> trafficChange() {
        return trafficChange;
    }

    /** Returns one of the keys. */
    public Key example() {
        return example;
    }

    /** Returns whether more than one key was seen. Otherwise this account is also that of its only key. */
    public boolean hasOtherKeys() {
        return hasOtherKeys;
    }

    long lastUsedNanos() {
        return lastUsedNanos;
    }

    /** Returns when one of the keys was last seen to be granted, or {@link Long#MIN_VALUE}. */
    long lastGrantNanos() {
        return lastGrantNanos;
    }

    public KeyPattern pattern() {
        return pattern;
    }

    @Override
    public PatternAccount patternAccount() {
        return this;
    }

    /** Returns the key if the pattern has had only one, and otherwise the pattern. */
    @Override
    public Object subject() {
        return hasOtherKeys ? pattern : example;
    }

    public HeldKeys held() {
        return held;
    }

    void noteTightHold(long atNanos) {
        lastTightNanos = Math.max(lastTightNanos, atNanos);
    }

    /** Returns when a hold that used most of its lease last ended, or {@link Long#MIN_VALUE} if there was none. */
    public long lastTightNanos() {
        return lastTightNanos;
    }

    /**
     * Returns the clients that were granted more keys than they gave back, starting with the client that has kept the
     * most. Clients that have kept at most a tenth as many as that one are omitted.
     */
    public List<Client> clientsKeepingKeys() {
        long max = byClient.values().stream()
                .mapToLong(counts -> counts.unreleased)
                .max()
                .orElse(0);
        return byClient.entrySet().stream()
                .filter(counts -> counts.getValue().unreleased > max / 10)
                .sorted(Comparator.comparingLong(counts -> -counts.getValue().unreleased))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns the clients that have asked for a key since this instant. */
    public Stream<Client> clientsSince(long nanos) {
        return byClient.entrySet().stream()
                .filter(each -> each.getValue().lastNanos >= nanos)
                .map(each -> each.getKey().current())
                .distinct();
    }

    /** Returns when each of the last {@value #MAX_CLIENTS} clients has asked for the keys. */
    public Collection<Stay> stays(long nowNanos) {
        Map<Client, Stay> stays = new HashMap<>();
        byClient.forEach((known, counts) -> {
            Client client = known.current();
            long lastNanos = client.openWaits() > 0 ? nowNanos : counts.lastNanos;
            stays.merge(client, new Stay(client, counts.firstNanos, lastNanos, counts.requests), Stay::plus);
        });
        return stays.values();
    }

    public PatternRounds rounds() {
        return rounds;
    }

    public PatternUsage usage() {
        return usage;
    }

    void declare(DeclaredKeys keys) {
        // A star is a legal character, so the pattern's text stands for a key that no narrower row matches.
        setDeclared(Key.problemOf(pattern.text()).isEmpty() ? keys.of(Key.of(pattern.text())) : Expectation.NONE);
        longestDeclaredNanos = Stream.concat(Stream.of(declared()), keys.within(pattern))
                .mapToLong(Expectation::longestHoldNanos)
                .max()
                .orElse(0);
    }

    /** Returns the longest hold that is declared to be normal for any of the keys, or 0. */
    public long longestDeclaredNanos() {
        return longestDeclaredNanos;
    }

    /** Records a hold that may have been work. One that was abandoned or ended by force shows only how late that was noticed. */
    void noteEnded(long heldNanos) {
        longestEndedNanos = Math.max(longestEndedNanos, heldNanos);
    }

    /** Sets when the oldest running hold began, or {@link Long#MAX_VALUE} if none has run for long. */
    void setOldestGrant(long nanos) {
        oldestGrantNanos = nanos;
    }

    /** Returns the longest hold that may have been work, ended or running. */
    public long longestKnownNanos(long nowNanos) {
        return Math.max(
                Math.max(longestEndedNanos, usage.longestWorkNanos()), nowNanos - Math.min(oldestGrantNanos, nowNanos));
    }
}
