package io.ticketing.app.scenario;

/** Durations in nanoseconds. */
final class Nanos {
    private static final long PER_SECOND = 1_000_000_000L;
    private static final long PER_MILLI = 1_000_000L;

    private Nanos() {}

    static long ofSeconds(long seconds) {
        return seconds * PER_SECOND;
    }

    static long ofMillis(long millis) {
        return millis * PER_MILLI;
    }
}
