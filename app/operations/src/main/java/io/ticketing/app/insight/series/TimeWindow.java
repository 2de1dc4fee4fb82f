package io.ticketing.app.insight.series;

import java.util.concurrent.TimeUnit;

/** How far back figures reach. Each is counted in slots, the newest of which is still being filled. */
public enum TimeWindow {
    /** The last minute. */
    MINUTE(60),
    /** The last five minutes. */
    FIVE_MINUTES(300),
    /** The last hour. */
    HOUR(3_600);

    /** So many slots make a window. */
    public static final int SLOTS = 12;

    private final int seconds;

    TimeWindow(int seconds) {
        this.seconds = seconds;
    }

    /** Its length in seconds. */
    public int seconds() {
        return seconds;
    }

    /** Returns its length in nanoseconds. */
    public long nanos() {
        return TimeUnit.SECONDS.toNanos(seconds);
    }
}
