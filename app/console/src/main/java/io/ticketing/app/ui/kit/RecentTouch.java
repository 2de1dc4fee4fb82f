package io.ticketing.app.ui.kit;

/** Whether somebody pointed or typed within the last second, in which nothing may move. Instants are of the window's pace. On the JavaFX thread. */
public final class RecentTouch {
    private static final long SECOND = 1_000_000_000L;

    private long untilNanos = Long.MIN_VALUE;

    /** Somebody does so now. */
    public void note(long nowNanos) {
        untilNanos = nowNanos + SECOND;
    }

    /** Whether things still have to keep their places. */
    public boolean lasts(long nowNanos) {
        return nowNanos < untilNanos;
    }
}
