package io.ticketing.app.operations.analysis.ledger;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides whether refused tries are harm. To poll a key is to wait for it, but so is to stand by or to lose a round of a
 * job. Refusals are therefore harm only where the tries used to be served, and the work has become less or slower. Times
 * are from the local monotonic clock.
 */
public final class RefusedTries {
    /** A key that has been released this often is one that clients take turns with, and not a leader's. */
    public static final int MANY_TURNS = 30;

    /** Busy keys show harm within the shorter period, and rarely tried keys need the longer one. */
    private static final List<Long> PERIODS = List.of(Ledger.UNJUDGED_NANOS, 4 * Ledger.UNJUDGED_NANOS);

    private static final int MIN_SLOTS = 5;
    private static final int MIN_REFUSALS = 30;

    /** The refusals for each grant must be this many times as frequent as usual, and there must be one in so many. */
    private static final double FACTOR = 3;

    /** Another instance of a scheduler brings refusals too, but the work still gets done, and takes no longer. */
    private static final double MAX_WORK_DONE = 0.8;

    private RefusedTries() {}

    /** Returns whether the keys are usually granted and released, so that clients count on getting them. */
    public static boolean canHurt(Ledger ledger, long nowNanos) {
        return startsOfPeriods(nowNanos)
                .anyMatch(nanos -> servedBefore(nanos, ledger).isPresent());
    }

    private static Optional<Tally> servedBefore(long nanos, Ledger ledger) {
        return ledger.usualBefore(nanos)
                .filter(usual -> usual.get(Item.RELEASES) >= Math.max(MANY_TURNS, usual.get(Item.GRANTS) / 2));
    }

    /** Returns the harm to keys whose refusals {@linkplain #canHurt can hurt}, if it has lasted after this instant. */
    public static Optional<Harm> find(Ledger ledger, long notBeforeNanos, long nowNanos) {
        return startsOfPeriods(nowNanos)
                .filter(nanos -> nanos >= notBeforeNanos)
                .flatMap(nanos ->
                        servedBefore(nanos, ledger).flatMap(usual -> since(nanos, usual, ledger, nowNanos)).stream())
                .findFirst();
    }

    private static Optional<Harm> since(long fromNanos, Tally usual, Ledger ledger, long nowNanos) {
        double limit = Math.max(1 / FACTOR, FACTOR * refusalsPerGrant(usual));
        // A few refusals by chance must not date the harm back into the calm time.
        double ofASlot =
                Math.max(limit, refusalsPerGrant(ledger.since(nowNanos - Ledger.UNJUDGED_NANOS, nowNanos)) / FACTOR);
        List<Long> hurt = ledger.slotsSince(fromNanos).entrySet().stream()
                .filter(slot -> refusalsPerGrant(slot.getValue()) >= ofASlot)
                .map(Map.Entry::getKey)
                .toList();
        if (hurt.size() < MIN_SLOTS) {
            return Optional.empty();
        }
        long sinceNanos = hurt.getFirst();
        Tally recent = ledger.since(sinceNanos, nowNanos);
        boolean isHarm = recent.get(Item.REFUSED_TRIES) >= MIN_REFUSALS
                && refusalsPerGrant(ledger.since(nowNanos - Ledger.UNJUDGED_NANOS, nowNanos)) >= limit
                && (grantsPerSecond(recent) <= MAX_WORK_DONE * grantsPerSecond(usual)
                        || recent.meanHoldNanos() >= FACTOR * usual.meanHoldNanos());
        return isHarm
                ? Optional.of(new Harm(Harm.Level.REFUSALS, sinceNanos, recent, Optional.of(usual)))
                : Optional.empty();
    }

    /** Returns the refused tries for each grant, or all of them if there was no grant. */
    public static double refusalsPerGrant(Tally sums) {
        return sums.get(Item.REFUSED_TRIES) / (double) Math.max(1, sums.get(Item.GRANTS));
    }

    /** Returns the share of refused tries among all requests, from 0 to 1. */
    public static double share(Tally sums) {
        return sums.get(Item.REFUSED_TRIES) / (double) Math.max(1, sums.requests());
    }

    private static Stream<Long> startsOfPeriods(long nowNanos) {
        return PERIODS.stream().map(period -> Ledger.slotOf(nowNanos - period));
    }

    private static double grantsPerSecond(Tally sums) {
        return sums.perSecond(sums.get(Item.GRANTS));
    }
}
