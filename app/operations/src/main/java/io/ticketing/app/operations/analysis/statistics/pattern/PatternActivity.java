package io.ticketing.app.operations.analysis.statistics.pattern;

import static io.ticketing.app.operations.analysis.account.Ledger.SLOT_NANOS;

import io.ticketing.app.operations.analysis.account.Ledger;
import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.series.Coverage;
import io.ticketing.app.operations.analysis.series.Series;
import io.ticketing.app.operations.analysis.series.SlidingWindow;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.analysis.usage.PatternUsage;
import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.app.operations.settings.names.DeclaredKeys;
import io.ticketing.app.operations.settings.names.Expectation;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.protocol.Key;
import java.time.Duration;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Records what happened in the last hour to the keys that match one pattern, such as {@code user:*}. Times are from the
 * local monotonic clock. This class is not thread-safe.
 */
public final class PatternActivity {

    private static final long SECOND = 1_000_000_000L;
    private static final int SLOTS = 72;
    private static final int MAX_CLIENTS = 1_000;

    private final KeyPattern pattern;
    private final Key example;
    private final Coverage coverage;
    private final Map<TimeWindow, SlidingWindow<PatternCounts>> windows = new EnumMap<>(TimeWindow.class);
    private final SlidingWindow<Slot> recent = new SlidingWindow<>(SLOTS * SLOT_NANOS, SLOTS, Slot::new);
    private final Map<Client, ClientCounts> byClient = new BoundedMap<>(MAX_CLIENTS, true);
    private final Ledger ledger;
    private final PatternUsage usage;
    private Expectation declared = Expectation.NONE;
    private long longestDeclaredNanos;
    private long longestEndedNanos;
    private long oldestGrantNanos = Long.MAX_VALUE;
    private boolean hasOtherKeys;
    private int held;
    private long lastUsedNanos = Long.MIN_VALUE;
    private long lastTightNanos = Long.MIN_VALUE;

    private static final class Slot {
        /** The number of grants minus the number of ended holds, according to the events. */
        long growth;
        /** The number of keys that the server reported as held, or -1 if no sample was taken in this interval. */
        int held = -1;

        long longestHoldNanos;
    }

    private static final class ClientCounts {
        long lastNanos;
        long unreleased;
    }

    PatternActivity(KeyPattern pattern, Key example, Coverage coverage) {
        this.pattern = pattern;
        this.example = example;
        this.coverage = coverage;
        this.ledger = new Ledger(coverage);
        this.usage = new PatternUsage(!pattern.equals(PatternTracker.OTHERS));
        for (TimeWindow window : TimeWindow.values()) {
            windows.put(window, new SlidingWindow<>(window.nanos(), TimeWindow.SLOTS, PatternCounts::new));
        }
    }

    void count(long atNanos, Consumer<PatternCounts> count) {
        lastUsedNanos = Math.max(lastUsedNanos, atNanos);
        windows.values().forEach(window -> count.accept(window.at(atNanos)));
    }

    /**
     * Records a client's use of a key.
     *
     * @param change +1 for a grant, -1 for the end of a hold, and 0 for any other request
     */
    void used(Key key, Client client, int change, long atNanos) {
        hasOtherKeys = hasOtherKeys || !key.equals(example);
        lastUsedNanos = Math.max(lastUsedNanos, atNanos);
        recent.at(atNanos).growth += change;
        ClientCounts counts =
                change < 0 ? byClient.get(client) : byClient.computeIfAbsent(client, _ -> new ClientCounts());
        if (counts != null) {
            counts.lastNanos = change < 0 ? counts.lastNanos : atNanos;
            counts.unreleased += change;
        }
    }

    void recordHold(long nanos, long leaseNanos, long atNanos) {
        Slot slot = recent.at(atNanos);
        slot.longestHoldNanos = Math.max(slot.longestHoldNanos, nanos);
        if (leaseNanos > 0 && nanos >= PatternCounts.TIGHT_SHARE * leaseNanos) {
            lastTightNanos = atNanos;
        }
    }

    void changeHeld(int change) {
        held = Math.max(0, held + change);
    }

    void sampleHeld(long nowNanos) {
        recent.at(nowNanos).held = held;
    }

    /**
     * Adds the statistics of another key pattern that has turned out to be a special case of this one. The samples of
     * held keys are discarded, because each covers only some of the merged keys.
     */
    void merge(PatternActivity other, long nowNanos) {
        windows.forEach((length, window) -> Objects.requireNonNull(other.windows.get(length))
                .forEach(nowNanos, (counts, atNanos) -> window.at(atNanos).add(counts)));
        recent.forEach(nowNanos, (slot, _) -> slot.held = -1);
        other.recent.forEach(nowNanos, (theirs, atNanos) -> {
            Slot slot = recent.at(atNanos);
            slot.growth += theirs.growth;
            slot.longestHoldNanos = Math.max(slot.longestHoldNanos, theirs.longestHoldNanos);
        });
        other.byClient.forEach((client, theirs) -> {
            ClientCounts counts = byClient.computeIfAbsent(client, _ -> new ClientCounts());
            counts.lastNanos = Math.max(counts.lastNanos, theirs.lastNanos);
            counts.unreleased += theirs.unreleased;
        });
        ledger.merge(other.ledger, nowNanos);
        usage.merge(other.usage);
        noteEnded(other.longestEndedNanos);
        hasOtherKeys = hasOtherKeys || other.hasOtherKeys || !other.example.equals(example);
        lastUsedNanos = Math.max(lastUsedNanos, other.lastUsedNanos);
        lastTightNanos = Math.max(lastTightNanos, other.lastTightNanos);
    }

    Key example() {
        return example;
    }

    long lastUsedNanos() {
        return lastUsedNanos;
    }

    public KeyPattern pattern() {
        return pattern;
    }

    /** Returns how many keys of the pattern the server currently reports as held. */
    public int held() {
        return held;
    }

    /** Returns when a hold that used most of its lease last ended, or {@link Long#MIN_VALUE} if there was none. */
    public long lastTightNanos() {
        return lastTightNanos;
    }

    /**
     * Returns how many keys were held at the end of each five-second interval of the last six minutes. For intervals
     * without a sample, the number is computed backwards from the events. Intervals before the start of observation are
     * NaN.
     */
    public Series held(long nowNanos) {
        List<Slot> slots = recent.upTo(nowNanos);
        long beginNanos = recent.beginNanos(nowNanos);
        Double[] values = new Double[SLOTS];
        double level = held;
        for (int slot = SLOTS - 1; slot >= 0; slot--) {
            level = slots.get(slot).held >= 0 && slot < SLOTS - 1 ? slots.get(slot).held : level;
            values[slot] = beginNanos + (slot + 1) * SLOT_NANOS < coverage.fromNanos(nowNanos) - SLOT_NANOS
                    ? Double.NaN
                    : Math.max(0, level);
            level -= slots.get(slot).growth;
        }
        return new Series(beginNanos, SLOT_NANOS, List.of(values));
    }

    /**
     * Returns the longest hold that was released in each five-second interval of the last six minutes, in seconds. An
     * interval without a release is NaN.
     */
    public Series longestHolds(long nowNanos) {
        return new Series(
                recent.beginNanos(nowNanos),
                SLOT_NANOS,
                recent.upTo(nowNanos).stream()
                        .map(slot -> slot.longestHoldNanos == 0 ? Double.NaN : slot.longestHoldNanos / (double) SECOND)
                        .toList());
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

    public Ledger ledger() {
        return ledger;
    }

    public PatternUsage usage() {
        return usage;
    }

    /** Returns what the table of names declares for the pattern as a whole. */
    public Expectation declared() {
        return declared;
    }

    void declare(DeclaredKeys keys) {
        // A star is a legal character, so the pattern's text stands for a key that no narrower row matches.
        declared = Key.problemOf(pattern.text()).isEmpty() ? keys.of(Key.of(pattern.text())) : Expectation.NONE;
        longestDeclaredNanos = Stream.concat(Stream.of(declared), keys.within(pattern))
                .flatMap(expected -> expected.longestHold().stream())
                .mapToLong(Duration::toNanos)
                .max()
                .orElse(0);
    }

    /** Returns the longest hold that is declared to be normal for any of the keys, or 0. */
    public long longestDeclaredNanos() {
        return longestDeclaredNanos;
    }

    /** Returns the key if the pattern has had only one, and otherwise the pattern. */
    public Object subject() {
        return hasOtherKeys ? pattern : example;
    }

    /** Records the length of a hold, however it ended. */
    void noteEnded(long heldNanos) {
        longestEndedNanos = Math.max(longestEndedNanos, heldNanos);
    }

    /** Sets when the oldest running hold began, or {@link Long#MAX_VALUE} if none has run for long. */
    void setOldestGrant(long nanos) {
        oldestGrantNanos = nanos;
    }

    /** Returns the start of the period that the statistics of this window cover. */
    public long beginNanos(TimeWindow window, long nowNanos) {
        return Math.max(Objects.requireNonNull(windows.get(window)).beginNanos(nowNanos), coverage.fromNanos(nowNanos));
    }

    /** Returns the statistics of a window. Rates are computed over the observed time only. */
    public PatternSummary summary(TimeWindow window, long nowNanos) {
        long beginNanos = beginNanos(window, nowNanos);
        double seconds = Math.max(SECOND, coverage.observedNanos(beginNanos, nowNanos)) / (double) SECOND;
        long longestKnownNanos = Math.max(longestEndedNanos, nowNanos - Math.min(oldestGrantNanos, nowNanos));
        return sum(window, nowNanos)
                .summary(
                        pattern,
                        held,
                        (int) clientsSince(beginNanos).count(),
                        seconds,
                        new LeaseRules(
                                usage.profile(declared),
                                longestKnownNanos,
                                usage.longestWorkNanos(),
                                longestDeclaredNanos),
                        ledger.balance(window.beginNanos(nowNanos), nowNanos));
    }

    private PatternCounts sum(TimeWindow window, long nowNanos) {
        PatternCounts sum = new PatternCounts();
        Objects.requireNonNull(windows.get(window)).forEach(nowNanos, (counts, _) -> sum.add(counts));
        return sum;
    }
}
