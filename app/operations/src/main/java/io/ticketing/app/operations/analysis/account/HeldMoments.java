package io.ticketing.app.operations.analysis.account;

import io.ticketing.app.operations.analysis.series.Gap;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import java.util.BitSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/**
 * Samples whether a key was held, at one moment in each half second of the last hour. Unlike sums of hold times, the
 * samples of several threads, hosts and patterns can be joined without counting any time twice. Times are from the local
 * monotonic clock. This class is not thread-safe.
 */
final class HeldMoments {
    private static final long STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final int KEPT = (int) (TimeWindow.HOUR.nanos() / STEP_NANOS) + 1;

    private BitSet held = new BitSet(0);

    /** The number of the moment that the first bit stands for. */
    private long first;

    HeldMoments(long nowNanos) {
        first = firstFrom(nowNanos) - KEPT;
    }

    /** A moment lies anywhere in its half second, because a job that runs by the clock would always hit or always miss a fixed one. */
    private static long firstFrom(long nanos) {
        long step = Math.floorDiv(nanos, STEP_NANOS);
        long offsetNanos = new SplittableRandom(step).nextLong(STEP_NANOS);
        return nanos - step * STEP_NANOS > offsetNanos ? step + 1 : step;
    }

    void add(long fromNanos, long toNanos) {
        long to = firstFrom(toNanos);
        if (to - first > 2L * KEPT) {
            held = heldFrom(to - KEPT);
            first = to - KEPT;
        }
        long from = Math.max(first, firstFrom(fromNanos));
        if (from < to) {
            held.set((int) (from - first), (int) (to - first));
        }
    }

    void addAll(HeldMoments other) {
        BitSet theirs = other.heldFrom(first);
        int ahead = Math.clamp(other.first - first, 0, KEPT);
        if (ahead == 0) {
            held.or(theirs);
        } else {
            theirs.stream().forEach(index -> held.set(index + ahead));
        }
    }

    private BitSet heldFrom(long moment) {
        return held.get(indexOf(moment), held.length());
    }

    private int indexOf(long moment) {
        return Math.clamp(moment - first, 0, held.length());
    }

    /** Returns the share of the moments in a period at which a key was held. Those in the gaps do not count. */
    double share(long fromNanos, long toNanos, List<Gap> gaps) {
        HeldMoments observed = new HeldMoments(toNanos);
        observed.add(fromNanos, toNanos);
        BitSet moments = observed.held;
        for (Gap gap : gaps) {
            int from = observed.indexOf(firstFrom(gap.fromNanos()));
            moments.clear(from, Math.max(from, observed.indexOf(firstFrom(gap.toNanos()))));
        }
        int all = moments.cardinality();
        moments.and(heldFrom(observed.first));
        return all == 0 ? 0 : moments.cardinality() / (double) all;
    }
}
