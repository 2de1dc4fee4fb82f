package io.ticketing.app.operations.analysis.ledger;

import io.ticketing.app.operations.analysis.series.SlidingWindow;

/**
 * The sums of a window of any length that ends now. It advances in sixtieths of that length, and so suits windows for
 * which a {@link Ledger} is too coarse. This class is not thread-safe.
 */
public final class Meter {
    private static final int SLOTS = 60;

    private final SlidingWindow<Tally> slots;
    private final long sinceNanos;

    /** Creates a meter that ignores what happened before {@code sinceNanos}. */
    public Meter(long windowNanos, long sinceNanos) {
        this.slots = new SlidingWindow<>(windowNanos, SLOTS, Tally::new);
        this.sinceNanos = sinceNanos;
    }

    public void add(Item item, long amount, long atNanos) {
        if (atNanos >= sinceNanos) {
            slots.at(atNanos).add(item, (double) amount);
        }
    }

    public Tally read(long nowNanos) {
        Tally sum = new Tally();
        slots.forEach(nowNanos, (slot, _) -> sum.add(slot));
        return sum;
    }
}
