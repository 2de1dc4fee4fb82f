package io.ticketing.app.operations.analysis.account;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides whether refused tries are harm. They are normal for most keys that are taken without waiting, but not for a
 * lock that its clients nearly always get and then release. Times are from the local monotonic clock.
 */
public final class RefusedTries {
    /** Busy keys show harm within the shorter period, and rarely tried keys need the longer one. */
    private static final List<Long> PERIODS = List.of(Ledger.UNJUDGED_NANOS, 4 * Ledger.UNJUDGED_NANOS);

    private static final int SLOTS = 5;
    private static final int MIN_REQUESTS = 30;
    private static final double RARE_SHARE = 0.1;
    private static final double HARMFUL_SHARE = 0.25;

    /** Another instance of a scheduler brings refusals too, but the work still gets done. */
    private static final double MAX_WORK_DONE = 0.8;

    private RefusedTries() {}

    /** Returns whether the keys are usually granted and released. */
    public static boolean areUnusual(Ledger ledger, long nowNanos) {
        return startsOfPeriods(nowNanos).anyMatch(nanos -> wereRareBefore(nanos, ledger));
    }

    private static boolean wereRareBefore(long nanos, Ledger ledger) {
        return ledger.usualBefore(nanos)
                .filter(usual -> usual.get(Item.RELEASES) >= Math.max(MIN_REQUESTS, usual.get(Item.GRANTS) / 2)
                        && share(usual) <= RARE_SHARE)
                .isPresent();
    }

    /** Returns the harm to keys whose refusals {@linkplain #areUnusual are unusual}, if it has lasted after this instant. */
    public static Optional<Harm> find(Ledger ledger, long notBeforeNanos, long nowNanos) {
        return startsOfPeriods(nowNanos)
                .filter(nanos -> nanos >= notBeforeNanos && wereRareBefore(nanos, ledger))
                .flatMap(nanos -> since(nanos, ledger, nowNanos).stream())
                .findFirst();
    }

    private static Optional<Harm> since(long sinceNanos, Ledger ledger, long nowNanos) {
        Tally recent = ledger.since(sinceNanos, nowNanos);
        long hurtSlots = ledger.slotsSince(sinceNanos).values().stream()
                .filter(slot -> share(slot) >= HARMFUL_SHARE)
                .count();
        boolean goesOn = share(ledger.since(nowNanos - Ledger.UNJUDGED_NANOS, nowNanos)) >= HARMFUL_SHARE;
        if (!goesOn || hurtSlots < SLOTS || recent.get(Item.REFUSED_TRIES) < MIN_REQUESTS) {
            return Optional.empty();
        }
        return ledger.usualBefore(sinceNanos)
                .filter(usual -> grantsPerSecond(recent) <= MAX_WORK_DONE * grantsPerSecond(usual))
                .map(usual -> new Harm(Harm.Level.REFUSALS, sinceNanos, recent, Optional.of(usual)));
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
