package io.ticketing.app.insight;

import java.util.function.Consumer;

/** The figures of one subject over all windows. */
final class Tally {
    private static final Window[] WINDOWS = Window.values();

    private final SlotRing[] rings = new SlotRing[WINDOWS.length];

    Tally() {
        for (Window window : WINDOWS) {
            rings[window.ordinal()] = new SlotRing(window);
        }
    }

    /** Counts something that happened at this instant in each window that still reaches there. */
    void note(long atNanos, Consumer<Slot> count) {
        for (SlotRing ring : rings) {
            Slot slot = ring.at(atNanos);
            if (slot != null) {
                count.accept(slot);
            }
        }
    }

    SlotRing ring(Window window) {
        return rings[window.ordinal()];
    }
}
