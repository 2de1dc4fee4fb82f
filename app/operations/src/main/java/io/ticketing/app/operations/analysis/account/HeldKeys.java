package io.ticketing.app.operations.analysis.account;

import io.ticketing.app.operations.analysis.ledger.Ledger;
import io.ticketing.app.operations.analysis.series.Coverage;
import io.ticketing.app.operations.analysis.series.Series;
import io.ticketing.app.operations.analysis.series.SlidingWindow;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The number of keys that have a holder, now and over time. This class is not thread-safe. */
public final class HeldKeys {
    private final Coverage coverage;
    private final SlidingWindow<Slot> slots;
    private int count;

    /** The grants minus the ended holds of all time. */
    private long growth;

    private @Nullable Start start;

    /** How many keys were held before the first event, and when the keys began to be sampled. */
    private record Start(long held, long sampledNanos) {}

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
        growth += change;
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

    /**
     * Lets the events alone tell the numbers before the first sample. Counting back from that sample would shift them all,
     * because the keys and the events of a busy server never show the very same instant.
     */
    void setStart(long heldBeforeFirstEvent, long nowNanos) {
        start = new Start(heldBeforeFirstEvent, nowNanos);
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
        long grown = growth;
        for (int slot = all.size() - 1; slot >= 0; slot--) {
            level = all.get(slot).held >= 0 && slot < all.size() - 1 ? all.get(slot).held : level;
            if (start != null && beginNanos + (slot + 1) * Ledger.SLOT_NANOS <= start.sampledNanos()) {
                level = (double) (start.held() + grown);
            }
            grown -= all.get(slot).growth;
            values[slot] = beginNanos + (slot + 2) * Ledger.SLOT_NANOS < coverage.fromNanos(nowNanos)
                    ? Double.NaN
                    : Math.max(0, level);
            level -= all.get(slot).growth;
        }
        return new Series(beginNanos, Ledger.SLOT_NANOS, List.of(values));
    }
}
