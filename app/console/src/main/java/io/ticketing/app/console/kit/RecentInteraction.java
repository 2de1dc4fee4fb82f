package io.ticketing.app.console.kit;

/**
 * Tracks whether the user pointed or typed within the last second, during which nothing on the screen may move. Times
 * come from the window's real clock ({@link WindowClocks#pace}), which keeps running while a recording is paused. Use
 * this class only on the JavaFX thread.
 */
public final class RecentInteraction {
    private static final long SECOND = 1_000_000_000L;

    private long untilNanos = Long.MIN_VALUE;

    /** Records a user interaction. */
    public void note(long nowNanos) {
        untilNanos = nowNanos + SECOND;
    }

    /** Returns whether the last interaction was less than a second ago. */
    public boolean isRecent(long nowNanos) {
        return nowNanos < untilNanos;
    }
}
