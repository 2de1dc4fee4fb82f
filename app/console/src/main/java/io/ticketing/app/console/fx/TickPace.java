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

    /** The interval while the window is minimised, and so the longest delay of a notification. */
    static final long HIDDEN_NANOS = 1_000_000_000L;

    /** How long the highest rate lasts after input, so that results from other threads appear without delay. */
    static final long AFTER_INPUT_NANOS = 1_500_000_000L;

    /** How long a higher rate lasts after a movement or an awaited change. It bridges a few ticks in which nothing moved. */
    static final long AFTER_MOVEMENT_NANOS = 300_000_000L;

    private boolean isOnScreen = true;

    private long hurryEndNanos;
    private long countdownEndNanos;

    TickPace(long nowNanos) {
        hurryEndNanos = nowNanos;
        countdownEndNanos = nowNanos;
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

    /** Returns the time between two ticks. */
    long intervalNanos(long nowNanos) {
        if (!isOnScreen) {
            return HIDDEN_NANOS;
        }
        return Math.min(dataIntervalNanos(nowNanos), countdownEndNanos - nowNanos > 0 ? COUNTDOWN_NANOS : CALM_NANOS);
    }

    /** Returns the least time between two updates of the data. A countdown needs no new data to move. */
    long dataIntervalNanos(long nowNanos) {
        if (!isOnScreen) {
            return HIDDEN_NANOS;
        }
        return hurryEndNanos - nowNanos > 0 ? SMOOTH_NANOS : CALM_DATA_NANOS;
    }
}
