package io.ticketing.app.insight;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The slots of one window. What is older than the window is overwritten; what comes too late for it is left out. */
final class SlotRing {
    private final long slotNanos;
    private final @Nullable Slot[] slots = new @Nullable Slot[Window.SLOTS];

    SlotRing(Window window) {
        this.slotNanos = window.slotNanos();
    }

    /** The slot of this instant, or null where a newer one has taken its place. */
    @Nullable
    Slot at(long nanos) {
        long index = Math.floorDiv(nanos, slotNanos);
        int place = Math.floorMod(index, slots.length);
        Slot there = slots[place];
        if (there == null || there.index < index) {
            Slot made = new Slot(index);
            slots[place] = made;
            return made;
        }
        return there.index == index ? there : null;
    }

    /** Visits the slots of the window that ends now, from the oldest, with their place from 0. */
    void forEach(long nowNanos, Visitor visitor) {
        long newest = Math.floorDiv(nowNanos, slotNanos);
        for (int place = 0; place < slots.length; place++) {
            long index = newest - slots.length + 1 + place;
            Slot slot = slots[Math.floorMod(index, slots.length)];
            if (slot != null && slot.index == index) {
                visitor.visit(place, slot);
            }
        }
    }

    void forEach(long nowNanos, Consumer<Slot> visitor) {
        forEach(nowNanos, (_, slot) -> visitor.accept(slot));
    }

    /** Sees a slot. */
    @FunctionalInterface
    interface Visitor {
        void visit(int place, Slot slot);
    }
}
