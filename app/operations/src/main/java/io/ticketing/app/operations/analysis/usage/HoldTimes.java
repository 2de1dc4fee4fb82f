package io.ticketing.app.operations.analysis.usage;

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
    private final ArrayDeque<Long> sample = new ArrayDeque<>(1);
    private long sampledNanos = Long.MIN_VALUE;
    private long longestHarmlessNanos;
    private Optional<TypicalHold> typical = Optional.empty();

    HoldTimes(int limit) {
        this.limit = limit;
    }

    void add(long heldNanos, boolean wasHarmless, long atNanos) {
        if (wasHarmless && heldNanos > longestHarmlessNanos) {
            longestHarmlessNanos = heldNanos;
            typical = Optional.empty();
        }
        if ((wasHarmless || sample.size() < PLENTY)
                && (sample.size() < limit || atNanos >= sampledNanos + SPACING_NANOS)) {
            sampledNanos = atNanos;
            keep(heldNanos);
        }
    }

    private void keep(long heldNanos) {
        typical = Optional.empty();
        sample.addLast(heldNanos);
        if (sample.size() > limit) {
            sample.removeFirst();
        }
    }

    void merge(HoldTimes other) {
        other.sample.forEach(this::keep);
        longestHarmlessNanos = Math.max(longestHarmlessNanos, other.longestHarmlessNanos);
        typical = Optional.empty();
    }

    public Optional<TypicalHold> typical() {
        if (typical.isEmpty() && !sample.isEmpty()) {
            long[] sorted = sample.stream().mapToLong(Long::longValue).sorted().toArray();
            typical = Optional.of(new TypicalHold(
                    sorted[(sorted.length - 1) / 2],
                    sorted[Math.ceilDiv(9 * sorted.length, 10) - 1],
                    longestHarmlessNanos,
                    sorted.length >= ENOUGH));
        }
        return typical;
    }
}
