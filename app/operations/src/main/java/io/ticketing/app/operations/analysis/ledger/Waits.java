package io.ticketing.app.operations.analysis.ledger;

import java.util.Optional;
import java.util.stream.Stream;

/** When waiting is harm: many requests wait far longer than usual, and longer than a few holds take. */
public final class Waits {
    private static final long SECOND = 1_000_000_000L;

    /** A wait of at least this length counts as a {@linkplain Item#DELAYS delay}. */
    public static final long DELAY_NANOS = SECOND / 5;

    /** A shorter mean wait is no large harm, however small the usual one is. */
    private static final long LONG_NANOS = SECOND / 2;

    /** A shorter mean wait wakes nobody. */
    static final long MIN_INCIDENT_NANOS = SECOND;

    /** Waits grow faster than the load does, so even for a finding the mean wait must be this many times the usual one. */
    private static final int FACTOR = 5;

    /** A slot is hurt if this many requests wait on average, and {@link #SLOT_FACTOR} times as many as usual. */
    private static final double MIN_WAITERS_OF_A_SLOT = 0.2;

    private static final int SLOT_FACTOR = 3;

    /** With fewer waiters on average over the whole period, even longer waits cost too little to report. */
    private static final double MIN_WAITERS = 0.3;

    /** One in this many requests must be delayed, because a few very long waits also raise the mean. */
    private static final int REQUESTS_PER_DELAY = 10;

    /** Large harm has lasted for this long. */
    private static final long SUSTAINED_NANOS = 30 * SECOND;

    private static final long SHORT_PAUSE_NANOS = 20 * SECOND;
    private static final int MANY_DELAYS = 50;
    private static final int STANDING_WAITERS = 2;

    /** A standing queue is judged without a usual value, so it must be this long to count as large harm. */
    private static final int CROWD = 10;

    private Waits() {}

    static Stream<Limit> limits(HarmReader in) {
        if (in.bar() != Bar.FINDING) {
            Slices window = in.window();
            return in.usualBeforeWindow(window).map(usual -> ofIncident(in, window, usual)).stream();
        }
        return Stream.concat(
                in.startsOfPeriods()
                        .map(in::slotsSince)
                        .filter(slots -> slots.where(slot -> waiters(slot) >= MIN_WAITERS_OF_A_SLOT)
                                        .size()
                                >= in.bar().slowSlices)
                        .map(slots -> ofFinding(in, slots)),
                in.startsOfPeriods().limit(1).map(nanos -> ofStandingQueue(in, nanos)));
    }

    private static Limit ofFinding(HarmReader in, Slices slots) {
        double unusualWaiters = Math.max(
                MIN_WAITERS_OF_A_SLOT,
                in.ledger()
                        .usualBefore(in.nowNanos() - Ledger.UNJUDGED_NANOS)
                        .map(usual -> SLOT_FACTOR * usual.unexpected().meanWaiters())
                        .orElse(0.0));
        return new Limit(
                slots,
                slot -> waiters(slot) >= unusualWaiters,
                hurt -> hurt.goOn(in.bar().slowSlices),
                hurt -> in.usualBefore(hurt).flatMap(usual -> levelOf(hurt, usual, in)),
                Slices::sumUntilNow,
                in::usualBefore);
    }

    private static Optional<Harm.Level> levelOf(Slices hurt, Tally usual, HarmReader in) {
        Tally recent = hurt.sumUntilNow();
        long meanNanos = recent.unexpected().meanWaitNanos();
        if (usual.get(Item.RELEASES) < in.bar().requests
                || recent.get(Item.DELAYS) < in.bar().requests
                || recent.unexpected().meanWaiters() < MIN_WAITERS
                || meanNanos < FACTOR * usual.withUnseenWaits().unexpected().meanWaitNanos()) {
            return Optional.empty();
        }
        boolean isLarge = areManyDelayed(recent, in.bar().requests + 1)
                && isSustained(hurt, recent)
                && meanNanos >= Limit.FEW_HOLDS * Math.max(in.declaredHoldNanos(), usual.meanHoldNanos());
        return Optional.of(isLarge ? Harm.Level.LONG_WAITS : Harm.Level.LONGER_WAITS);
    }

    /** A long hold now and then, such as a compaction, leaves longer pauses and delays fewer requests. */
    private static boolean isSustained(Slices hurt, Tally recent) {
        return hurt.spanNanos() >= SUSTAINED_NANOS
                && (hurt.longestStepNanos() <= SHORT_PAUSE_NANOS
                        || (recent.get(Item.DELAYS) >= MANY_DELAYS
                                && 3L * hurt.size() * Ledger.SLOT_NANOS > recent.get(Item.OBSERVED_NANOS)));
    }

    /** Needs no comparison, so it finds harm that began before the observation did, or that has crept in. */
    private static Limit ofStandingQueue(HarmReader in, long fromNanos) {
        return new Limit(
                in.slotsSince(fromNanos),
                slot -> waiters(slot) >= STANDING_WAITERS,
                hurt -> hurt.goOn(in.bar().slowSlices),
                hurt -> levelOfQueue(hurt, in),
                Slices::sumUntilNow,
                in::usualBefore);
    }

    private static Optional<Harm.Level> levelOfQueue(Slices hurt, HarmReader in) {
        Tally recent = hurt.sumUntilNow();
        double waiters = recent.unexpected().meanWaiters();
        boolean isLarge = hurt.size() * Ledger.SLOT_NANOS >= SUSTAINED_NANOS
                && waiters >= CROWD
                // A crowd that is served once, as after a migration, is no standing queue.
                && recent.get(Item.DELAYS) >= Math.min(10 * CROWD, 2 * waiters)
                && recent.unexpected().meanWaitNanos()
                        >= 2 * Math.max(LONG_NANOS, Math.max(in.declaredHoldNanos(), recent.meanHoldNanos()));
        return (isLarge ? Harm.Level.LONG_WAITS : Harm.Level.STANDING_QUEUE)
                .when(areManyDelayed(recent, 2 * in.bar().requests));
    }

    private static boolean areManyDelayed(Tally recent, int atLeast) {
        return recent.get(Item.DELAYS)
                        >= Math.max(atLeast, recent.unexpected().grantsAndFailures() / REQUESTS_PER_DELAY)
                && recent.unexpected().meanWaitNanos() >= LONG_NANOS;
    }

    private static double waiters(Tally slot) {
        return slot.unexpected().waitedNanos() / (double) Ledger.SLOT_NANOS;
    }

    private static Limit ofIncident(HarmReader in, Slices window, Tally usual) {
        long limitNanos = Math.max(
                Math.max(MIN_INCIDENT_NANOS, in.declaredHoldNanos()),
                Math.max(
                        Limit.FAR_BEYOND * usual.unexpected().meanWaitNanos(),
                        Limit.FEW_HOLDS * usual.meanHoldNanos()));
        return new Limit(
                window,
                slice -> slice.unexpected().meanWaitNanos() >= limitNanos,
                hurt -> hurt.areClose(in.bar().slowSlices),
                hurt -> Harm.Level.LONG_WAITS.when(
                        Math.max(hurt.sum().get(Item.DELAYS), waitersBefore(hurt.endNanos(), in.ledger()))
                                >= in.bar().requests),
                Slices::sum,
                _ -> Optional.of(usual));
    }

    /** Returns the mean wait in the harm of an incident. The requests that still wait at its end count too. */
    public static long meanNanos(Harm harm, Ledger ledger) {
        Tally sums = harm.recent();
        long requests = sums.get(Item.GRANTS) + sums.failures() + waitersBefore(harm.untilNanos(), ledger);
        return sums.get(Item.WAITED_NANOS) / Math.max(1, requests);
    }

    private static long waitersBefore(long nanos, Ledger ledger) {
        Slices last = Slices.of(ledger, Bar.SLICE_NANOS, nanos - Bar.SLICE_NANOS, nanos);
        return last.sum().unexpected().waitedNanos() / Bar.SLICE_NANOS;
    }
}
