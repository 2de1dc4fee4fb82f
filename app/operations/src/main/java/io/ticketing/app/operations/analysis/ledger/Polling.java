package io.ticketing.app.operations.analysis.ledger;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * When refused tries are harm. To poll a key is to wait for it, but so is to stand by or to lose a round of a job.
 * Refusals are therefore harm only where the tries used to be served, and the work has become less or slower. Times are
 * from the local monotonic clock.
 */
public final class Polling {
    /** A key that has been released this often is one that clients take turns with, and not a leader's. */
    public static final int MANY_TURNS = 30;

    /** Busy keys show harm within the shorter period, and rarely tried keys need the longer one. */
    private static final List<Long> PERIODS = List.of(Ledger.UNJUDGED_NANOS, 4 * Ledger.UNJUDGED_NANOS);

    private static final int MIN_SLOTS = 5;
    private static final int MIN_REFUSALS = 30;

    /** For a finding, the refusals for each grant must be this many times as frequent as usual, and there must be one in so many. */
    private static final double FACTOR = 3;

    /** Another instance of a scheduler brings refusals too, but the work still gets done, and takes no longer. */
    private static final double MAX_WORK_DONE = 0.8;

    private Polling() {}

    /** Returns whether the keys are usually granted and released, so that clients count on getting them. */
    public static boolean canHurt(Ledger ledger, long nowNanos) {
        return startsOfPeriods(nowNanos)
                .anyMatch(nanos -> servedBefore(nanos, ledger).isPresent());
    }

    private static Stream<Long> startsOfPeriods(long nowNanos) {
        return PERIODS.stream().map(period -> Ledger.slotOf(nowNanos - period));
    }

    private static Optional<Tally> servedBefore(long nanos, Ledger ledger) {
        return ledger.usualBefore(nanos)
                .filter(usual -> usual.get(Item.RELEASES) >= Math.max(MANY_TURNS, usual.get(Item.GRANTS) / 2));
    }

    static Stream<Limit> limits(HarmReader in) {
        if (in.bar() != Bar.FINDING) {
            Slices window = in.window();
            return in.usualBeforeWindow(window).map(usual -> ofIncident(in.bar(), window, usual)).stream();
        }
        return startsOfPeriods(in.nowNanos())
                .filter(nanos -> nanos >= in.notBeforeNanos())
                .flatMap(nanos -> servedBefore(nanos, in.ledger()).map(usual -> ofFinding(in, nanos, usual)).stream());
    }

    private static Limit ofFinding(HarmReader in, long fromNanos, Tally usual) {
        double limit = Math.max(1 / FACTOR, FACTOR * usual.unexpected().pollsPerGrant());
        Tally latest = in.ledger().since(in.nowNanos() - Ledger.UNJUDGED_NANOS, in.nowNanos());
        double present = latest.unexpected().pollsPerGrant();
        return new Limit(
                in.slotsSince(fromNanos),
                // A few refusals by chance must not make the calm time look hurt.
                slot -> slot.unexpected().pollsPerGrant() >= Math.max(limit, present / FACTOR),
                hurt -> hurt.size() >= MIN_SLOTS && present >= limit,
                hurt -> {
                    Tally recent = hurt.sumUntilNow();
                    return Harm.Level.REFUSALS.when(recent.unexpected().polls() >= MIN_REFUSALS
                            && (grantsPerSecond(recent) <= MAX_WORK_DONE * grantsPerSecond(usual)
                                    || recent.meanHoldNanos() >= Limit.FEW_HOLDS * usual.meanHoldNanos()));
                },
                Slices::sumUntilNow,
                _ -> Optional.of(usual));
    }

    /** Less work wakes nobody by itself. The holds must be slow, or several must have lasted until their leases ended. */
    private static Limit ofIncident(Bar bar, Slices window, Tally usual) {
        Tally all = window.sum();
        double limit = Math.max(1, Limit.FAR_BEYOND * usual.unexpected().pollsPerGrant());
        boolean areUnreleased = all.get(Item.EXPIRIES) - all.get(Item.INTENDED_EXPIRIES) >= Limit.FEW_HOLDS;
        Predicate<Tally> isSlow = slice -> slice.meanHoldNanos() > Limit.FEW_HOLDS * usual.meanHoldNanos();
        // Holds that are longer than a slice leave some slices without a release.
        boolean areManySlow = window.where(isSlow).size() >= Limit.FEW_HOLDS;
        return new Limit(
                window,
                slice -> slice.unexpected().pollsPerGrant() >= limit
                        && (areUnreleased || isSlow.test(slice) || (areManySlow && !slice.has(Item.RELEASES))),
                hurt -> hurt.size() >= bar.slowSlices,
                _ -> Optional.of(Harm.Level.REFUSALS),
                Slices::sumUntilLast,
                _ -> Optional.of(usual));
    }

    private static double grantsPerSecond(Tally sums) {
        return sums.perSecond(sums.get(Item.GRANTS));
    }
}
