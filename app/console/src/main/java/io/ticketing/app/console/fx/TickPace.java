package io.ticketing.app.console.fx;

/** Decides how often a window is refreshed. See {@code docs/adr/0026-the-window-is-refreshed-only-as-needed.md}. */
final class TickPace {
    /** The interval during an animation and after input. */
    static final long SMOOTH_NANOS = 50_000_000L;

    /** The interval while a countdown shows tenths of a second. */
    static final long COUNTDOWN_NANOS = 100_000_000L;

    /** The interval while the window only shows values that change about once per second. */
    static final long CALM_NANOS = 250_000_000L;

    /** The interval of new data while the user only watches. Rows that move more often cannot be read. */
    static final long CALM_DATA_NANOS = 500_000_000L;

    /** The interval while the window is minimised or still, and so the longest delay of a notification. */
    static final long RESTING_NANOS = 1_000_000_000L;

    /** How long the highest rate lasts after input, so that results from other threads appear without delay. */
    static final long AFTER_INPUT_NANOS = 1_500_000_000L;

    /** How long a higher rate lasts after a movement or an awaited change. It bridges a few ticks in which nothing moved. */
    static final long AFTER_MOVEMENT_NANOS = 300_000_000L;

    /** A window is still unless it has changed twice within this time, as it does while it counts seconds. */
    static final long STILL_AFTER_NANOS = 2_500_000_000L;

    private boolean isOnScreen = true;
    private long changedNanos;
    private long stillFromNanos;

    private long hurryEndNanos;
    private long countdownEndNanos;

    TickPace(long nowNanos) {
        hurryEndNanos = nowNanos;
        countdownEndNanos = nowNanos;
        changedNanos = nowNanos;
        stillFromNanos = nowNanos + STILL_AFTER_NANOS;
    }

    void setOnScreen(boolean next) {
        isOnScreen = next;
    }

    boolean isOnScreen() {
        return isOnScreen;
    }

    void hurryUntil(long endNanos) {
        if (endNanos - hurryEndNanos > 0) {
            hurryEndNanos = endNanos;
        }
    }

    void countDownUntil(long endNanos) {
        countdownEndNanos = endNanos;
    }

    /** Notes that the window has been drawn anew. The pulses of one tick count as one change. */
    void noteChange(long nowNanos) {
        if (nowNanos - changedNanos >= CALM_NANOS / 2) {
            stillFromNanos = changedNanos + STILL_AFTER_NANOS;
            changedNanos = nowNanos;
        }
    }

    /** Returns the time between two ticks. */
    long intervalNanos(long nowNanos) {
        if (!isOnScreen) {
            return RESTING_NANOS;
        }
        long unhurriedNanos = countdownEndNanos - nowNanos > 0
                ? COUNTDOWN_NANOS
                : stillFromNanos - nowNanos > 0 ? CALM_NANOS : RESTING_NANOS;
        return hurryEndNanos - nowNanos > 0 ? SMOOTH_NANOS : unhurriedNanos;
    }

    /** Returns the least time between two updates of the data. A countdown needs no new data to move. */
    long dataIntervalNanos(long nowNanos) {
        if (!isOnScreen) {
            return RESTING_NANOS;
        }
        return hurryEndNanos - nowNanos > 0 ? SMOOTH_NANOS : CALM_DATA_NANOS;
    }
}
