package io.ticketing.app.drills.run;

import java.util.Arrays;
import java.util.stream.LongStream;

/**
 * Stores the times of lock grants in bounded memory. When the store is full, it drops each time whose two neighbours
 * are within a resolution of each other, and doubles that resolution ({@code grainNanos}) if necessary. Every pause
 * between grants that is longer than the resolution therefore keeps its exact start and end. Use it from one thread at
 * a time.
 */
final class GrantTimestamps {
    private static final long FIRST_GRAIN_NANOS = 500_000;

    private final int max;
    private long[] times = new long[16];
    private int count;
    private long grainNanos = FIRST_GRAIN_NANOS;

    /**
     * Creates an empty set.
     *
     * @param max the maximum number of times to store, at least 16
     */
    GrantTimestamps(int max) {
        this.max = max;
    }

    /** Adds a time. Times should arrive roughly in order. */
    void add(long atNanos) {
        if (count == max) {
            thinOut();
        }
        if (count == times.length) {
            times = Arrays.copyOf(times, Math.min(max, 2 * count));
        }
        times[count++] = atNanos;
    }

    /**
     * Drops at least half of the stored times, so that thinning is rarely needed. The resolution becomes coarser only
     * if necessary.
     */
    private void thinOut() {
        Arrays.sort(times, 0, count);
        dropWithinGrain();
        while (count > max / 2) {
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

    /** Returns the last time at or before {@code atNanos}, or {@code otherwiseNanos} if there is none. */
    long lastUpTo(long atNanos, long otherwiseNanos) {
        return all().filter(time -> time <= atNanos).max().orElse(otherwiseNanos);
    }

    /** Returns the times after this instant, sorted. */
    long[] after(long atNanos) {
        return all().filter(time -> time > atNanos).sorted().toArray();
    }

    private LongStream all() {
        return Arrays.stream(times, 0, count);
    }
}
