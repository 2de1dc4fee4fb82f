package io.ticketing.app.ui.kit;

import java.util.function.LongSupplier;

/**
 * The monotonic clocks of a window. Nanoseconds.
 *
 * @param shown the time that is shown: now, or a moment of a recording, which may stand or go back
 * @param pace the time of whoever sits before it, by which what moves is kept calm
 */
public record WindowClocks(LongSupplier shown, LongSupplier pace) {
    /** Of a window that shows the present. */
    public static WindowClocks ofPresent(LongSupplier nanoTime) {
        return new WindowClocks(nanoTime, nanoTime);
    }

    /** The instant that is shown. */
    public long shownNanos() {
        return shown.getAsLong();
    }

    /** The instant by which things are kept calm. */
    public long paceNanos() {
        return pace.getAsLong();
    }
}
