package io.ticketing.app.operations.analysis.ledger;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The account of one pattern or client for a time window. Instances are immutable.
 *
 * @param usual what a calm period of the same length usually sums up to; empty if too little calm time was observed
 * @param yardstick what the holds and waits are compared with: the usual values with a margin for chance, or else those of
 *     the keys that a new client uses
 */
public record Balance(Tally recent, Optional<Tally> usual, Optional<Tally> yardstick) {

    /**
     * Returns this balance of a new client with a yardstick from the balances of its patterns. The mix of its work is
     * unknown, so their longest usual hold and wait count, and none does unless all are known.
     */
    public Balance measuredBy(List<Balance> patterns) {
        List<Tally> known =
                patterns.stream().flatMap(each -> each.yardstick().stream()).toList();
        if (known.isEmpty() || known.size() < patterns.size()) {
            return this;
        }
        long holdNanos = known.stream().mapToLong(Tally::meanHoldNanos).max().orElseThrow();
        long waitNanos = known.stream()
                .mapToLong(sums -> sums.unexpected().meanWaitNanos())
                .max()
                .orElseThrow();
        long requests = Math.max(1, recent.unexpected().grantsAndFailures());
        Tally likely = Tally.of(Map.ofEntries(
                Map.entry(Item.GRANTS, requests),
                Map.entry(Item.RELEASES, holdNanos > 0 ? 1L : 0L),
                Map.entry(Item.HELD_NANOS, holdNanos),
                Map.entry(Item.WAITED_NANOS, requests * waitNanos),
                Map.entry(Item.CAUSED_NANOS, requests * waitNanos)));
        return new Balance(recent, usual, Optional.of(likely));
    }
}
