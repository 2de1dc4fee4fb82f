package io.ticketing.app.operations.analysis.usage;

import io.ticketing.app.operations.analysis.ledger.LearnedPeriod;
import io.ticketing.app.operations.analysis.ledger.Plausible;
import io.ticketing.app.operations.platform.BoundedDeque;
import io.ticketing.observer.proto.UsualHolds;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * A sample of recent hold times. It is limited by number and not by age, so that it still knows the runs of a nightly
 * job. This class is not thread-safe.
 */
public final class HoldTimes {
    private static final int ENOUGH = 3;
    private static final int PLENTY = 10;

    /** A full sample takes at most one hold in this time, so that the start of a slowdown cannot replace it. */
    private static final long SPACING_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final int limit;
    private final ArrayDeque<Long> sample;
    private long sampledNanos = Long.MIN_VALUE;
    private long longestHarmlessNanos;
    private Optional<TypicalHold> typical = Optional.empty();
    private LearnedPeriod learned = LearnedPeriod.NONE;

    HoldTimes(int limit) {
        this.limit = limit;
        this.sample = new BoundedDeque<>(limit);
    }

    /** Makes up a sample with the journal's median and 90th percentile. Short and long holds alternate, so that both fade alike. */
    static HoldTimes recalled(int limit, UsualHolds usual, LearnedPeriod period) {
        HoldTimes times = new HoldTimes(limit);
        times.learned = period;
        times.longestHarmlessNanos = Plausible.nanos(usual.getLongestHarmlessNanos());
        int size = Math.clamp(usual.getCount(), 0, limit);
        long medianNanos = Plausible.nanos(usual.getMedianNanos());
        long spreadNanos = Math.max(0, Plausible.nanos(usual.getP90Nanos()) - medianNanos);
        int steps = Math.max(1, p90Index(size) - medianIndex(size));
        for (int index = 0; index < size; index++) {
            int step = index % 2 == 0 ? 0 : Math.min(steps, index / 2 + 1);
            times.sample.addLast(medianNanos + spreadNanos * step / steps);
        }
        return times;
    }

    UsualHolds forJournal() {
        return typical()
                .map(usual -> UsualHolds.newBuilder()
                        .setCount(sample.size())
                        .setMedianNanos(usual.medianNanos())
                        .setP90Nanos(usual.p90Nanos())
                        .setLongestHarmlessNanos(longestHarmlessNanos)
                        .build())
                .orElse(UsualHolds.getDefaultInstance());
    }

    int size() {
        return sample.size();
    }

    void add(long heldNanos, boolean wasHarmless, long atNanos) {
        if (learned.contains(atNanos)) {
            return;
        }
        if (wasHarmless && heldNanos > longestHarmlessNanos) {
            longestHarmlessNanos = heldNanos;
            typical = Optional.empty();
        }
        if ((wasHarmless || sample.size() < PLENTY)
                && (sample.size() < limit || atNanos >= sampledNanos + SPACING_NANOS)) {
            sampledNanos = atNanos;
            sample.addLast(heldNanos);
            typical = Optional.empty();
        }
    }

    void merge(HoldTimes other) {
        other.sample.forEach(sample::addLast);
        learned = learned.and(other.learned);
        longestHarmlessNanos = Math.max(longestHarmlessNanos, other.longestHarmlessNanos);
        typical = Optional.empty();
    }

    public Optional<TypicalHold> typical() {
        if (typical.isEmpty() && !sample.isEmpty()) {
            long[] sorted = sample.stream().mapToLong(Long::longValue).sorted().toArray();
            typical = Optional.of(new TypicalHold(
                    sorted[medianIndex(sorted.length)],
                    sorted[p90Index(sorted.length)],
                    longestHarmlessNanos,
                    sorted.length >= ENOUGH));
        }
        return typical;
    }

    private static int medianIndex(int size) {
        return (size - 1) / 2;
    }

    private static int p90Index(int size) {
        return Math.ceilDiv(9 * size, 10) - 1;
    }
}
