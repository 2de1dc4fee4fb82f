package io.ticketing.app.operations.analysis.account;

import io.ticketing.app.operations.analysis.ledger.Ledger;
import io.ticketing.app.operations.analysis.series.Coverage;
import io.ticketing.app.operations.analysis.series.Series;
import io.ticketing.app.operations.analysis.series.SlidingWindow;
import java.util.List;

/** The number of keys that have a holder, now and over time. This class is not thread-safe. */
public final class HeldKeys {
    private final Coverage coverage;
    private final SlidingWindow<Slot> slots;
    private int count;

    private static final class Slot {
        /** The number of grants minus the number of ended holds, according to the events. */
        long growth;

        /** The number of keys that the server reported as held, or -1 if no sample was taken in this slot. */
        int held = -1;
    }

    HeldKeys(long spanNanos, Coverage coverage) {
        this.coverage = coverage;
        this.slots = new SlidingWindow<>(spanNanos, (int) (spanNanos / Ledger.SLOT_NANOS), Slot::new);
    }

    /** Records a grant or the end of a hold that an event reports. */
    void grow(int change, long atNanos) {
        slots.at(atNanos).growth += change;
    }

    /** Sets the number that the keys' states show. */
    void set(int held) {
        count = Math.max(0, held);
    }

    /** Keys that are not up to date are left out, because the events that are still to come can tell the number. */
    void sample(long nowNanos) {
        if (coverage.isConnected()) {
            slots.at(nowNanos).held = count;
        }
    }

    /** Discards the samples, because each covers only some of the merged keys. */
    void merge(HeldKeys other, long nowNanos) {
        slots.forEach(nowNanos, (slot, _) -> slot.held = -1);
        other.slots.forEach(nowNanos, (theirs, atNanos) -> slots.at(atNanos).growth += theirs.growth);
    }

    public int count() {
        return count;
    }

    /**
     * Returns the number at the end of each slot. For slots without a sample, it is computed backwards from the events.
     * Slots before the start of observation are NaN.
     */
    public Series series(long nowNanos) {
        List<Slot> all = slots.upTo(nowNanos);
        long beginNanos = slots.beginNanos(nowNanos);
        Double[] values = new Double[all.size()];
        double level = count;
        for (int slot = all.size() - 1; slot >= 0; slot--) {
            level = all.get(slot).held >= 0 && slot < all.size() - 1 ? all.get(slot).held : level;
            values[slot] = beginNanos + (slot + 2) * Ledger.SLOT_NANOS < coverage.fromNanos(nowNanos)
                    ? Double.NaN
                    : Math.max(0, level);
            level -= all.get(slot).growth;
        }
        return new Series(beginNanos, Ledger.SLOT_NANOS, List.of(values));
    }
}
