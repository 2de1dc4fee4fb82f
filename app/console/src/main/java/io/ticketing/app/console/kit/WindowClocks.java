package io.ticketing.app.console.kit;

import java.util.function.LongSupplier;

/**
 * The two monotonic clocks of a window, both in nanoseconds.
 *
 * @param shown the displayed time, which is either the present or a position in a recording, and so may pause or go
 *     backwards
 * @param pace the real time, which limits how often things move on the screen
 */
public record WindowClocks(LongSupplier shown, LongSupplier pace) {
    /** Returns the clocks of a window that shows live data. */
    public static WindowClocks live(LongSupplier nanoTime) {
        return new WindowClocks(nanoTime, nanoTime);
    }

    /** Returns the displayed time. */
    public long shownNanos() {
        return shown.getAsLong();
    }

    /** Returns the real time. */
    public long paceNanos() {
        return pace.getAsLong();
    }
}
