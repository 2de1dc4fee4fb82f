package io.ticketing.app.operations.analysis.ledger;

import java.util.function.LongBinaryOperator;

/**
 * What a hold, a finding or an incident has cost clients, in totals since its beginning. Instances are immutable.
 *
 * @param failed the requests that waited and timed out, or were answered with "busy"
 * @param waitedNanos the time that all requests together have spent in queues
 * @param polledNanos the time that clients have spent between tries without waiting, as far as it is known
 */
public record Cost(long failed, long refusedTries, long waitedNanos, long polledNanos) {
    public static final Cost NONE = new Cost(0, 0, 0, 0);

    /** Returns what the requests of a period have experienced. */
    public static Cost of(Tally sums) {
        return new Cost(sums.failures(), sums.get(Item.REFUSED_TRIES), sums.get(Item.WAITED_NANOS), 0);
    }

    public Cost plus(Cost other) {
        return combine(other, Long::sum);
    }

    /** Returns by how much each total exceeds the other's, or 0 where it does not. */
    public Cost beyond(Cost other) {
        return combine(other, (own, theirs) -> Math.max(0, own - theirs));
    }

    public Cost times(double share) {
        return combine(this, (own, _) -> Math.round(share * own));
    }

    /** Keeps the higher of each total. */
    public Cost max(Cost other) {
        return combine(other, Math::max);
    }

    private Cost combine(Cost other, LongBinaryOperator total) {
        return new Cost(
                total.applyAsLong(failed, other.failed),
                total.applyAsLong(refusedTries, other.refusedTries),
                total.applyAsLong(waitedNanos, other.waitedNanos),
                total.applyAsLong(polledNanos, other.polledNanos));
    }

    /** Returns the time that clients have lost by waiting or polling. */
    public long lostNanos() {
        return waitedNanos + polledNanos;
    }
}
