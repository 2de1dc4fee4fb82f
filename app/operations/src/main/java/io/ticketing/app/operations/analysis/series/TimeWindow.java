package io.ticketing.app.operations.analysis.series;

import java.util.concurrent.TimeUnit;

/**
 * The period that statistics cover. Each window is divided into equal intervals (slots), the newest of which is
 * incomplete.
 */
public enum TimeWindow {
    MINUTE(60),
    FIVE_MINUTES(300),
    HOUR(3_600);

    /** The number of equal intervals into which a time window is divided. */
    public static final int SLOTS = 12;

    private final int seconds;

    TimeWindow(int seconds) {
        this.seconds = seconds;
    }

    public int seconds() {
        return seconds;
    }

    public long nanos() {
        return TimeUnit.SECONDS.toNanos(seconds);
    }

    /** Returns the start of the oldest interval of the window that ends now. */
    public long beginNanos(long nowNanos) {
        long slotNanos = nanos() / SLOTS;
        return (Math.floorDiv(nowNanos, slotNanos) - SLOTS + 1) * slotNanos;
    }
}
