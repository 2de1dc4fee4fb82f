package io.ticketing.app.drill;

import java.util.Arrays;
import java.util.stream.LongStream;

/**
 * When something was granted, in a bounded number of instants. Where there are too many, those go that have neighbours within a
 * grain, which grows with the time that they span; so every pause longer than the grain keeps its ends. Used by one thread at a time.
 */
final class GrantInstants {
    private static final long FIRST_GRAIN_NANOS = 500_000;

    private final int most;
    private long[] times = new long[16];
    private int count;
    private long grainNanos = FIRST_GRAIN_NANOS;

    /** @param most instants that are kept, 16 or more */
    GrantInstants(int most) {
        this.most = most;
    }

    /** In about the order of time. */
    void add(long atNanos) {
        if (count == most) {
            thinOut();
        }
        if (count == times.length) {
            times = Arrays.copyOf(times, Math.min(most, 2 * count));
        }
        times[count++] = atNanos;
    }

    /** To half of them at most, so that it is seldom done; the grain grows only where it has to. */
    private void thinOut() {
        Arrays.sort(times, 0, count);
        dropWithinGrain();
        while (count > most / 2) {
            grainNanos *= 2;
            dropWithinGrain();
        }
    }

    private void dropWithinGrain() {
        int kept = 1;
        for (int i = 1; i < count; i++) {
            boolean isLast = i == count - 1;
            if (isLast || times[i + 1] - times[kept - 1] > grainNanos) {
                times[kept++] = times[i];
            }
        }
        count = kept;
    }

    int size() {
        return count;
    }

    /** The last one up to this instant, or else what is given. */
    long lastUpTo(long atNanos, long otherwiseNanos) {
        return all().filter(time -> time <= atNanos).max().orElse(otherwiseNanos);
    }

    /** Those after this instant, in order. */
    long[] after(long atNanos) {
        return all().filter(time -> time > atNanos).sorted().toArray();
    }

    private LongStream all() {
        return Arrays.stream(times, 0, count);
    }
}
