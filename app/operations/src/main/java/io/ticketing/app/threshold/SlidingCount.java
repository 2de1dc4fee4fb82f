package io.ticketing.app.threshold;

/** How often something happened within the last while, to a sixtieth of that time. */
final class SlidingCount {
    private static final int SLOTS = 60;

    private final long slotNanos;
    private final long[] counts = new long[SLOTS];
    private final long[] indexes = new long[SLOTS];

    SlidingCount(long windowNanos) {
        this.slotNanos = Math.max(1, windowNanos / SLOTS);
    }

    /** It happened then; what comes too late for the window is left out. */
    void add(long atNanos, long count) {
        long index = Math.floorDiv(atNanos, slotNanos);
        int place = Math.floorMod(index, SLOTS);
        if (counts[place] == 0 || indexes[place] < index) {
            counts[place] = 0;
            indexes[place] = index;
        }
        if (indexes[place] == index) {
            counts[place] += count;
        }
    }

    /** Within the window that ends now. */
    long sum(long nowNanos) {
        long newest = Math.floorDiv(nowNanos, slotNanos);
        long sum = 0;
        for (int place = 0; place < SLOTS; place++) {
            boolean within = indexes[place] <= newest && indexes[place] > newest - SLOTS;
            sum += within ? counts[place] : 0;
        }
        return sum;
    }
}
