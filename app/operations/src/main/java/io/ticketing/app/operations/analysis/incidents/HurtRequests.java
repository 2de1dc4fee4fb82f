package io.ticketing.app.operations.analysis.incidents;

import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.findings.Measure;
import io.ticketing.app.operations.analysis.ledger.Item;
import io.ticketing.app.operations.analysis.ledger.Ledger;
import io.ticketing.app.operations.analysis.ledger.RefusedTries;
import io.ticketing.app.operations.analysis.ledger.Tally;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Asks one ledger whether enough requests were hurt in the last five minutes, and often enough. Times are from the local
 * monotonic clock.
 */
final class HurtRequests {
    static final long SLICE_NANOS = TimeUnit.SECONDS.toNanos(10);
    static final long WINDOW_NANOS = TimeWindow.FIVE_MINUTES.nanos();
    private static final long MINUTE_NANOS = TimeWindow.MINUTE.nanos();

    /** A larger usual share of failures is harm itself. */
    private static final double MAX_USUAL_SHARE = 0.02;

    /** Waits grow much faster than the load does, so only this factor is far beyond the usual. */
    private static final int FAR_BEYOND = 10;

    /** By chance, a request waits for this many holds. */
    private static final int FEW_HOLDS = 3;

    private static final long MIN_WAIT_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Bursts count if each of three periods of this length has twice the usual share of failures, and together they have this share. */
    private static final long BURST_NANOS = TimeUnit.MINUTES.toNanos(8);

    private static final int BURSTS = 3;
    private static final double BURST_SHARE = 0.05;

    /** Harm that returns within this time is the same trouble. */
    static final long LONGEST_PAUSE_NANOS = 2 * BURST_NANOS;

    private final Subject subject;
    private final Ledger ledger;
    private final NavigableMap<Long, Tally> slices;
    private final Optional<Tally> usual;
    private final double twiceUsualShare;
    private final Mark mark;

    /** The harm that it takes to begin an incident, and to keep one open. The second is lower, so that it cannot flap. */
    enum Mark {
        BEGIN(10, 5, 9, 1),
        GO_ON(4, 2, 4, 0.5);

        private final int requests;
        final int failingSlices;
        private final int slowSlices;
        private final double ofShare;

        Mark(int requests, int failingSlices, int slowSlices, double ofShare) {
            this.requests = requests;
            this.failingSlices = failingSlices;
            this.slowSlices = slowSlices;
            this.ofShare = ofShare;
        }
    }

    /**
     * Reads the slices that are complete.
     *
     * @param ofUsual the ledger whose calm time the requests are compared with
     */
    HurtRequests(Subject subject, Ledger ledger, Ledger ofUsual, Mark mark, long nowNanos) {
        long toNanos = sliceOf(nowNanos);
        this.subject = subject;
        this.ledger = ledger;
        this.slices = ledger.slices(SLICE_NANOS, toNanos - WINDOW_NANOS, toNanos);
        this.mark = mark;
        this.twiceUsualShare = twiceUsualShareOf(ofUsual);
        // The window itself may be calm only because no incident is open yet, so it counts only in a young ledger.
        this.usual =
                ofUsual.usualBefore(toNanos - WINDOW_NANOS).or(() -> ofUsual.usualBefore(firstTroubleNanos(toNanos)));
    }

    static double twiceUsualShareOf(Ledger ledger) {
        return 2 * Math.min(MAX_USUAL_SHARE, ledger.usualFailureShare());
    }

    static long sliceOf(long nanos) {
        return nanos - Math.floorMod(nanos, SLICE_NANOS);
    }

    private long firstTroubleNanos(long toNanos) {
        var troubled = where(slice -> slice.meanWaitNanos() >= MIN_WAIT_NANOS || failuresOf(slice) > 0);
        return troubled.isEmpty() ? toNanos : troubled.firstKey();
    }

    /** Returns the failures if their share exceeds twice the usual one by {@code minShare}. */
    Optional<Suffering> failures(double minShare) {
        double limit = mark.ofShare * minShare + twiceUsualShare;
        long most = slices.values().stream()
                .mapToLong(HurtRequests::failuresOf)
                .max()
                .orElse(0);
        // A few stray failures must not make one short stall look lasting.
        long least = mark == Mark.BEGIN ? Math.clamp(most / FAR_BEYOND, 1, mark.requests) : 1;
        NavigableMap<Long, Tally> hurt = where(slice -> failuresOf(slice) >= least && shareOf(slice) >= limit);
        if (hurt.size() < mark.failingSlices || !haveFailed(slices, limit)) {
            return Optional.empty();
        }
        Tally since = sumOver(hurt);
        return suffering(
                hurt,
                since.has(Item.REFUSED_CONNECTIONS)
                        ? new Measure.RefusedConnections(since.get(Item.REFUSED_CONNECTIONS))
                        : new Measure.Failures(since.harmfulFailures(), since.failureShare(), 0));
    }

    /** Returns the failures that come in bursts, each too short to last and too far from the next for the window. */
    Optional<Suffering> bursts() {
        NavigableMap<Long, Tally> hurt = where(HurtRequests::isBurst);
        if (hurt.isEmpty() || !haveFailed(slices, twiceUsualShare)) {
            return Optional.empty();
        }
        long untilNanos = hurt.lastKey() + SLICE_NANOS;
        long fromNanos = untilNanos - Math.floorMod(untilNanos, MINUTE_NANOS) - BURSTS * BURST_NANOS;
        NavigableMap<Long, Tally> minutes = ledger.slices(MINUTE_NANOS, fromNanos, untilNanos);
        boolean isInEarlierPeriods = LongStream.range(0, BURSTS - 1)
                .map(period -> fromNanos + period * BURST_NANOS)
                .allMatch(nanos -> haveFailed(minutes.subMap(nanos, nanos + BURST_NANOS), twiceUsualShare));
        if (!isInEarlierPeriods || !haveFailed(minutes, mark.ofShare * BURST_SHARE)) {
            return Optional.empty();
        }
        List<Long> bursts = minutes.entrySet().stream()
                .filter(minute -> isBurst(minute.getValue()))
                .map(Map.Entry::getKey)
                .toList();
        Tally all = Tally.sum(minutes.values());
        return IntStream.range(1, bursts.size())
                .mapToObj(each -> bursts.get(each) - bursts.get(each - 1))
                .max(Comparator.naturalOrder())
                .map(pauseNanos -> new Measure.Failures(all.harmfulFailures(), all.failureShare(), pauseNanos))
                .map(measure -> new Suffering(subject, measure, bursts.getFirst(), untilNanos, ""));
    }

    private static boolean isBurst(Tally sums) {
        return shareOf(sums) >= BURST_SHARE;
    }

    private boolean haveFailed(Map<Long, Tally> period, double minShare) {
        Tally all = Tally.sum(period.values());
        return failuresOf(all) >= mark.requests && shareOf(all) >= minShare;
    }

    private static long failuresOf(Tally sums) {
        return sums.givenUp() + sums.get(Item.REFUSED_CONNECTIONS);
    }

    private static double shareOf(Tally sums) {
        return failuresOf(sums) / (double) Math.max(1, failuresOf(sums) + sums.get(Item.GRANTS));
    }

    /** Returns the waits that are far beyond the usual, and beyond the hold that was declared to be normal. */
    Optional<Suffering> waits(long declaredHoldNanos) {
        return usual.flatMap(calm -> {
            long limitNanos = Math.max(
                    Math.max(MIN_WAIT_NANOS, declaredHoldNanos),
                    Math.max(FAR_BEYOND * calm.meanWaitNanos(), FEW_HOLDS * calm.meanHoldNanos()));
            NavigableMap<Long, Tally> hurt = where(slice -> slice.meanWaitNanos() >= limitNanos);
            if (!areClose(hurt)) {
                return Optional.empty();
            }
            Tally since = Tally.sum(hurt.values());
            long stillWaiting = hurt.lastEntry().getValue().get(Item.WAITED_NANOS) / SLICE_NANOS;
            long waitNanos = since.get(Item.WAITED_NANOS) / Math.max(1, since.grantsAndFailures() + stillWaiting);
            return Math.max(since.get(Item.DELAYS), stillWaiting) < mark.requests
                    ? Optional.empty()
                    : suffering(hurt, new Measure.Waits(waitNanos, calm.meanWaitNanos()));
        });
    }

    /** Returns whether enough slices are three of every four in a row, which a short stall now and then does not cause. */
    private boolean areClose(NavigableMap<Long, Tally> hurt) {
        long spanNanos = mark.slowSlices * 4 / 3 * SLICE_NANOS;
        return hurt.keySet().stream()
                .anyMatch(nanos -> hurt.subMap(nanos, nanos + spanNanos).size() >= mark.slowSlices);
    }

    /**
     * To poll is to wait. Refusals alone could also come from more instances of a job, so the holds must be slow too, or
     * several must have lasted until their leases ended.
     */
    Optional<Suffering> polling() {
        Tally all = Tally.sum(slices.values());
        boolean areUnreleased = all.get(Item.EXPIRIES) - all.get(Item.INTENDED_EXPIRIES) >= FEW_HOLDS;
        return usual.flatMap(calm -> {
            double limit = FAR_BEYOND * Math.max(1.0 / FAR_BEYOND, RefusedTries.refusalsPerGrant(calm));
            Predicate<Tally> isSlow = slice -> slice.meanHoldNanos() > FEW_HOLDS * calm.meanHoldNanos();
            // Holds that are longer than a slice leave some slices without a release.
            boolean areManySlow = where(isSlow).size() >= FEW_HOLDS;
            NavigableMap<Long, Tally> hurt = where(slice -> RefusedTries.refusalsPerGrant(slice) >= limit
                    && (areUnreleased || isSlow.test(slice) || (areManySlow && !slice.has(Item.RELEASES))));
            return hurt.size() < mark.slowSlices
                    ? Optional.empty()
                    : suffering(hurt, new Measure.Polling(RefusedTries.share(sumOver(hurt)), RefusedTries.share(calm)));
        });
    }

    private NavigableMap<Long, Tally> where(Predicate<Tally> isHurt) {
        NavigableMap<Long, Tally> hurt = new TreeMap<>(slices);
        hurt.values().removeIf(isHurt.negate());
        return hurt;
    }

    private Tally sumOver(NavigableMap<Long, Tally> hurt) {
        return Tally.sum(
                slices.subMap(hurt.firstKey(), true, hurt.lastKey(), true).values());
    }

    private Optional<Suffering> suffering(NavigableMap<Long, Tally> hurt, Measure measure) {
        return Optional.of(new Suffering(subject, measure, hurt.firstKey(), hurt.lastKey() + SLICE_NANOS, ""));
    }
}
