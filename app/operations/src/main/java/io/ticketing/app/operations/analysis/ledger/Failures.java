package io.ticketing.app.operations.analysis.ledger;

import java.util.Optional;
import java.util.stream.Stream;

/** When failed requests are harm: their share is well above the usual one, in several slices. */
public final class Failures {
    /** A pattern's share of failures must exceed twice the usual one by this much to be an incident. */
    public static final double PATTERN_SHARE = 0.01;

    /** Among many keys or hosts one is always the unluckiest, so its share of failures must be larger. */
    public static final double NARROW_SHARE = 0.1;

    /** This share of failures hurts even if it has become usual. */
    static final double ALWAYS_HARMFUL_SHARE = 0.05;

    /** A larger usual share of failures is harm itself. */
    private static final double MAX_USUAL_SHARE = 0.02;

    private Failures() {}

    static Stream<Limit> limits(HarmReader in) {
        return in.bar() == Bar.FINDING
                ? in.startsOfPeriods()
                        .filter(nanos -> in.slotsSince(nanos)
                                        .where(slot -> slot.unexpected().failures() > 0)
                                        .size()
                                >= in.bar().failingSlices)
                        .map(nanos -> ofFinding(in, nanos))
                : Stream.of(ofIncident(in));
    }

    private static Limit ofFinding(HarmReader in, long fromNanos) {
        double share = in.ledger()
                .usualBefore(Math.min(fromNanos, in.nowNanos() - Ledger.UNJUDGED_NANOS))
                .map(usual -> Math.clamp(
                        Limit.FAR_BEYOND * usual.unexpected().failureShare(), PATTERN_SHARE, ALWAYS_HARMFUL_SHARE))
                .orElse(ALWAYS_HARMFUL_SHARE);
        int slots = in.bar().failingSlices;
        return new Limit(
                in.slotsSince(fromNanos),
                slot -> slot.unexpected().failureShare() >= share / 2,
                hurt -> hurt.goOn(slots) && hurt.spanNanos() >= slots * Ledger.SLOT_NANOS,
                hurt -> {
                    Tally.Unexpected recent = hurt.sumUntilNow().unexpected();
                    return Harm.Level.FAILURES.when(
                            recent.failures() >= in.bar().requests && recent.failureShare() >= share);
                },
                Slices::sumUntilNow,
                in::usualBefore);
    }

    private static Limit ofIncident(HarmReader in) {
        Bar bar = in.bar();
        double share = bar.ofShare * (in.ledger().equals(in.ofPattern()) ? PATTERN_SHARE : NARROW_SHARE)
                + twiceUsualShareOf(in.ofPattern());
        Slices window = in.window();
        long most = window.byStart().values().stream()
                .mapToLong(Failures::lostIn)
                .max()
                .orElse(0);
        // A few stray failures must not make one short stall look lasting.
        long least = bar == Bar.INCIDENT ? Math.clamp(most / Limit.FAR_BEYOND, 1, bar.requests) : 1;
        return new Limit(
                window,
                slice -> lostIn(slice) >= least && lostShareOf(slice) >= share,
                hurt -> hurt.size() >= bar.failingSlices,
                _ -> Harm.Level.FAILURES.when(areLost(window, bar, share)),
                Slices::sumUntilLast,
                _ -> Optional.empty());
    }

    /** Returns the share of failures, from 0 to 1, that never counts towards an incident of this pattern. */
    public static double twiceUsualShareOf(Ledger ofPattern) {
        return 2 * Math.min(MAX_USUAL_SHARE, ofPattern.usualFailureShare());
    }

    static boolean areLost(Slices period, Bar bar, double minShare) {
        Tally all = period.sum();
        return lostIn(all) >= bar.requests && lostShareOf(all) >= minShare;
    }

    /** Only work that is lost wakes somebody, so a request that its client repeats at once does not count. */
    static long lostIn(Tally sums) {
        return sums.unexpected().givenUp() + sums.get(Item.REFUSED_CONNECTIONS);
    }

    static double lostShareOf(Tally sums) {
        return lostIn(sums) / (double) Math.max(1, lostIn(sums) + sums.get(Item.GRANTS));
    }
}
