package io.ticketing.app.cli.inspect.monitor;

import io.ticketing.app.operations.analysis.ledger.Item;
import io.ticketing.app.operations.analysis.ledger.Tally;
import io.ticketing.app.operations.analysis.statistics.pattern.PatternTotals;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.state.keys.KeyPattern;
import java.time.Instant;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * Turns the account's totals into counters for Prometheus. A counter begins at 0 when the monitor starts, because the
 * server's history has already been counted by an earlier monitor. It never falls, although the account takes back
 * waiting that it has booked too early. This class is not thread-safe.
 */
final class PatternCounters {
    private Map<KeyPattern, Pattern> patterns = Map.of();
    private boolean hasBegun;

    /** What is counted for each pattern. */
    enum Counter {
        REQUESTS(Tally::requests),
        FAILURES(Tally::failures),
        /** The requests that the waiting is shared among, which excludes refused tries and the time-outs of standbys. */
        WAITS(sums -> sums.get(Item.GRANTS) + sums.failures() - sums.get(Item.EXPECTED_TIMEOUTS)),
        WAITED_NANOS(sums -> sums.unexpected().waitedNanos()),
        HOLDS(sums -> sums.get(Item.RELEASES)),
        HELD_NANOS(sums -> sums.get(Item.HELD_NANOS));

        @SuppressWarnings("ImmutableEnumChecker") // The functions have no state.
        private final ToLongFunction<Tally> read;

        Counter(ToLongFunction<Tally> read) {
            this.read = read;
        }
    }

    /**
     * The figures of one pattern. Instances are immutable.
     *
     * @param start the sums that are not counted
     * @param lastGrant the time of the last grant, converted only once so that it does not jitter
     */
    record Pattern(PatternTotals totals, Tally start, Map<Counter, Long> counts, Optional<Instant> lastGrant) {
        long count(Counter counter) {
            return counts.getOrDefault(counter, 0L);
        }
    }

    /** Returns the patterns of the last update, in no particular order. */
    Collection<Pattern> all() {
        return patterns.values();
    }

    /** Takes the totals of all patterns. A pattern that the account has dropped is dropped here too. */
    void update(List<PatternTotals> present, ClockMapping now) {
        patterns = present.stream()
                .collect(Collectors.toUnmodifiableMap(PatternTotals::pattern, totals -> next(totals, now)));
        hasBegun = true;
    }

    private Pattern next(PatternTotals totals, ClockMapping now) {
        Optional<Pattern> before = Optional.ofNullable(patterns.get(totals.pattern()))
                .filter(known ->
                        known.totals().sums().requests() <= totals.sums().requests());
        Tally start = before.map(Pattern::start).orElseGet(() -> hasBegun ? Tally.of(Map.of()) : totals.sums());
        Map<Counter, Long> counts = new EnumMap<>(Counter.class);
        for (Counter counter : Counter.values()) {
            long count = counter.read.applyAsLong(totals.sums()) - counter.read.applyAsLong(start);
            counts.put(
                    counter,
                    Math.max(count, before.map(known -> known.count(counter)).orElse(0L)));
        }
        Optional<Instant> lastGrant = before.filter(
                        known -> known.totals().lastGrantNanos().equals(totals.lastGrantNanos()))
                .flatMap(Pattern::lastGrant)
                .or(() -> totals.lastGrantNanos().stream()
                        .mapToObj(nanos -> Instant.ofEpochMilli(now.wallMillisAt(nanos)))
                        .findAny());
        return new Pattern(totals, start, counts, lastGrant);
    }
}
