package io.ticketing.app.insight;

/** How far back figures reach. Each is counted in slots, the newest of which is still being filled. */
public enum Window {
    /** The last minute. */
    MINUTE(60),
    /** The last five minutes. */
    FIVE_MINUTES(300),
    /** The last hour. */
    HOUR(3_600);

    /** So many slots make a window. */
    public static final int SLOTS = 12;

    private static final long NANOS_PER_SECOND = 1_000_000_000L;

    private final int seconds;

    Window(int seconds) {
        this.seconds = seconds;
    }

    /** Its length in seconds. */
    public int seconds() {
        return seconds;
    }

    long slotNanos() {
        return seconds * NANOS_PER_SECOND / SLOTS;
    }
}
