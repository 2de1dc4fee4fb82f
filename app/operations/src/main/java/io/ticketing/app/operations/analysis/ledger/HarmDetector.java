package io.ticketing.app.operations.analysis.ledger;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Decides from a ledger whether clients are being harmed at one instant. It knows nothing about causes. */
public final class HarmDetector {
    private static final long SECOND = 1_000_000_000L;

    /** A wait of at least this length counts as a {@linkplain Item#DELAYS delay}. */
    public static final long DELAY_NANOS = SECOND / 5;

    /** Busy keys show harm within the shortest period, and rarely used keys need the longer ones. */
    private static final List<Long> PERIODS = List.of(30 * SECOND, 60 * SECOND, 120 * SECOND, 300 * SECOND);

    /** Fewer failures or delays may be chance, whatever their share. */
    private static final int MIN_REQUESTS = 5;

    /** Harm must show in this many slots, so that a brief stall is not reported. */
    private static final int MIN_SLOTS = 4;

    /** This share of failures hurts even if it has become usual. */
    private static final double ALWAYS_HARMFUL_SHARE = 0.05;

    private static final double NEVER_HARMFUL_SHARE = 0.01;

    /** Between those two shares, failures vary widely by chance, so their share must have grown by this factor. */
    private static final int FAILURE_FACTOR = 10;

    /** Waits grow faster than the load does, so the mean wait must be this many times the usual one. */
    private static final int WAIT_FACTOR = 5;

    /** A shorter mean wait is no large harm, however small the usual one is. */
    private static final long LONG_WAIT_NANOS = SECOND / 2;

    private static final int STANDING_WAITERS = 2;

    /** A standing queue is judged without a usual value, so it must be this long to count as large harm. */
    private static final int CROWD = 10;

    private static final int MANY_DELAYS = 50;

    /** By chance, a request for a busy key waits for this many holds. */
    private static final int FEW_HOLDS = 3;

    /** One in this many requests must be delayed, because a few very long waits also raise the mean. */
    private static final int REQUESTS_PER_DELAY = 10;

    /** A slot is hurt if this many requests wait on average, and {@link #UNUSUAL_FACTOR} times as many as usual. */
    private static final double MIN_WAITERS_OF_A_SLOT = 0.2;

    private static final int UNUSUAL_FACTOR = 3;

    /** With fewer waiters on average over the whole period, even longer waits cost too little to report. */
    private static final double MIN_WAITERS = 0.3;

    private static final long SHORT_PAUSE_NANOS = 20 * SECOND;

    private final Ledger ledger;
    private final Ledger wider;
    private final long normalHoldNanos;
    private final long nowNanos;

    private HarmDetector(Ledger ledger, Ledger wider, long normalHoldNanos, long nowNanos) {
        this.wider = wider;
        this.ledger = ledger;
        this.normalHoldNanos = normalHoldNanos;
        this.nowNanos = nowNanos;
    }

    /**
     * Returns the worst harm that the ledger shows. Times are from the local monotonic clock.
     *
     * @param notBeforeNanos what happened before this instant is no harm, for example because it has been explained
     * @param normalHoldNanos the longest hold that was declared to be normal, or 0
     */
    public static Optional<Harm> find(Ledger ledger, long notBeforeNanos, long normalHoldNanos, long nowNanos) {
        return find(ledger, ledger, notBeforeNanos, normalHoldNanos, nowNanos);
    }

    /** Does the same for a part of a wider ledger, whose usual waits and holds stand in until it has its own. */
    public static Optional<Harm> find(
            Ledger ledger, Ledger wider, long notBeforeNanos, long normalHoldNanos, long nowNanos) {
        if (ledger.lastHurtNanos() < Math.max(notBeforeNanos, nowNanos - PERIODS.getLast())) {
            return Optional.empty();
        }
        HarmDetector detector = new HarmDetector(ledger, wider, normalHoldNanos, nowNanos);
        List<Long> starts = startsOfPeriods(notBeforeNanos, nowNanos);
        return worst(starts, detector::failures).or(() -> Stream.concat(
                        worst(starts, detector::delays).stream(), detector.standingQueue(starts.getFirst()).stream())
                .min(Comparator.comparing(Harm::level)));
    }

    private static List<Long> startsOfPeriods(long notBeforeNanos, long nowNanos) {
        return PERIODS.stream()
                .map(period -> Math.max(notBeforeNanos, nowNanos - period))
                .distinct()
                .toList();
    }

    private static Optional<Harm> worst(List<Long> starts, LongFunction<Optional<Harm>> since) {
        Optional<Harm> worst = Optional.empty();
        for (long fromNanos : starts) {
            Optional<Harm> found = since.apply(fromNanos);
            if (found.filter(Harm::isLarge).isPresent()) {
                return found;
            }
            worst = worst.or(() -> found);
        }
        return worst;
    }

    private Optional<Harm> failures(long fromNanos) {
        if (slotsWith(slot -> slot.harmfulFailures() > 0, fromNanos).size() < MIN_SLOTS) {
            return Optional.empty();
        }
        double unusualShare = ledger.usualBefore(Math.min(fromNanos, nowNanos - Ledger.UNJUDGED_NANOS))
                .map(usual -> FAILURE_FACTOR * usual.failureShare())
                .map(share -> Math.clamp(share, NEVER_HARMFUL_SHARE, ALWAYS_HARMFUL_SHARE))
                .orElse(ALWAYS_HARMFUL_SHARE);
        List<Long> hurt = slotsWith(slot -> slot.failureShare() >= unusualShare / 2, fromNanos);
        if (!lasts(hurt) || ledger.observedNanos(hurt.getFirst(), hurt.getLast()) < MIN_SLOTS * Ledger.SLOT_NANOS) {
            return Optional.empty();
        }
        Tally recent = ledger.since(hurt.getFirst(), nowNanos);

        return recent.harmfulFailures() >= MIN_REQUESTS && recent.failureShare() >= unusualShare
                ? harm(Harm.Level.FAILURES, hurt, recent)
                : Optional.empty();
    }

    private Optional<Harm> delays(long fromNanos) {
        if (slotsWith(slot -> waiters(slot) >= MIN_WAITERS_OF_A_SLOT, fromNanos).size() < MIN_SLOTS) {
            return Optional.empty();
        }
        double unusualWaiters = Math.max(
                MIN_WAITERS_OF_A_SLOT,
                ledger.usualBefore(nowNanos - Ledger.UNJUDGED_NANOS)
                        .map(usual -> UNUSUAL_FACTOR * usual.onAverage(Item.WAITED_NANOS))
                        .orElse(0.0));
        List<Long> hurt = slotsWith(slot -> waiters(slot) >= unusualWaiters, fromNanos);
        Optional<Tally> usual = lasts(hurt) ? usualBefore(hurt.getFirst()) : Optional.empty();
        if (usual.isEmpty() || usual.get().get(Item.RELEASES) < MIN_REQUESTS) {
            return Optional.empty();
        }
        Tally recent = ledger.since(hurt.getFirst(), nowNanos);
        if (recent.get(Item.DELAYS) < MIN_REQUESTS
                || recent.onAverage(Item.WAITED_NANOS) < MIN_WAITERS
                || recent.meanWaitNanos() < WAIT_FACTOR * usual.get().meanWaitNanos()) {
            return Optional.empty();
        }
        boolean isLarge = areManyDelayed(recent, MIN_REQUESTS + 1)
                && isSustained(hurt, recent)
                && recent.meanWaitNanos()
                        >= FEW_HOLDS * Math.max(normalHoldNanos, usual.get().meanHoldNanos());
        return harm(isLarge ? Harm.Level.LONG_WAITS : Harm.Level.LONGER_WAITS, hurt, recent);
    }

    /** Needs no comparison, so it finds harm that began before the observation did, or that has crept in. */
    private Optional<Harm> standingQueue(long fromNanos) {
        List<Long> hurt = slotsWith(slot -> waiters(slot) >= STANDING_WAITERS, fromNanos);
        if (!lasts(hurt)) {
            return Optional.empty();
        }
        Tally recent = ledger.since(hurt.getFirst(), nowNanos);
        boolean isLarge = hurt.size() * Ledger.SLOT_NANOS >= PERIODS.getFirst()
                && recent.onAverage(Item.WAITED_NANOS) >= CROWD
                // A crowd that is served once, as after a migration, is no standing queue.
                && recent.get(Item.DELAYS) >= Math.min(10 * CROWD, 2 * recent.onAverage(Item.WAITED_NANOS))
                && recent.meanWaitNanos()
                        >= 2 * Math.max(LONG_WAIT_NANOS, Math.max(normalHoldNanos, recent.meanHoldNanos()));
        return areManyDelayed(recent, 2 * MIN_REQUESTS)
                ? harm(isLarge ? Harm.Level.LONG_WAITS : Harm.Level.STANDING_QUEUE, hurt, recent)
                : Optional.empty();
    }

    private static boolean areManyDelayed(Tally recent, int atLeast) {
        return recent.get(Item.DELAYS) >= Math.max(atLeast, recent.grantsAndFailures() / REQUESTS_PER_DELAY)
                && recent.meanWaitNanos() >= LONG_WAIT_NANOS;
    }

    /** A long hold now and then, such as a compaction, leaves longer pauses and delays fewer requests. */
    private boolean isSustained(List<Long> hurt, Tally recent) {
        boolean hasOnlyShortPauses = IntStream.range(1, hurt.size())
                .allMatch(each -> hurt.get(each) - hurt.get(each - 1) <= SHORT_PAUSE_NANOS);
        return ledger.observedNanos(hurt.getFirst(), hurt.getLast()) >= PERIODS.getFirst()
                && (hasOnlyShortPauses
                        || (recent.get(Item.DELAYS) >= MANY_DELAYS
                                && 3L * hurt.size() * Ledger.SLOT_NANOS > recent.get(Item.OBSERVED_NANOS)));
    }

    private static double waiters(Tally slot) {
        return slot.get(Item.WAITED_NANOS) / (double) Ledger.SLOT_NANOS;
    }

    private List<Long> slotsWith(Predicate<Tally> isHurt, long fromNanos) {
        List<Long> hurt = new ArrayList<>();
        for (Map.Entry<Long, Tally> slot : ledger.slotsSince(fromNanos).entrySet()) {
            if (isHurt.test(slot.getValue())) {
                hurt.add(slot.getKey());
            }
        }
        return hurt;
    }

    /** Harm has ended when it has paused for three times as long as it did on average. */
    private boolean lasts(List<Long> hurt) {
        return hurt.size() >= MIN_SLOTS
                && ledger.observedNanos(hurt.getLast(), nowNanos)
                        <= 3 * (hurt.getLast() - hurt.getFirst()) / (hurt.size() - 1);
    }

    private Optional<Harm> harm(Harm.Level level, List<Long> hurt, Tally recent) {
        return Optional.of(new Harm(level, hurt.getFirst(), recent, usualBefore(hurt.getFirst())));
    }

    private Optional<Tally> usualBefore(long nanos) {
        return ledger.usualBefore(nanos).or(() -> wider.usualBefore(nanos));
    }
}
