package io.ticketing.client;

import java.time.Duration;

/**
 * Computes the delay before the next connection attempt. The delay starts at 100 ms and doubles with each failure, up
 * to 3.2 s, as in the published Python and Rust clients. See {@code docs/wire.md}.
 *
 * @param failures the number of consecutive attempts that failed or whose connection lasted less than a second
 */
public record Backoff(int failures) {
    /** The initial state, in which no attempt has failed. */
    public static final Backoff NONE = new Backoff(0);

    private static final long FIRST_MILLIS = 100;
    private static final int DOUBLINGS = 5;
    private static final Duration SHORT_SESSION = Duration.ofSeconds(1);

    /** Returns the delay before the next attempt, which is zero if no attempt has failed. */
    public Duration delay() {
        return failures == 0 ? Duration.ZERO : Duration.ofMillis(FIRST_MILLIS << Math.min(failures - 1, DOUBLINGS));
    }

    /** Returns the backoff after one more failed attempt. */
    public Backoff afterFailure() {
        return new Backoff(failures + 1);
    }

    /**
     * Returns the backoff after an established connection has ended. A connection that lasted a second or more resets
     * the delay to 100 ms; a shorter one counts as one more failure.
     */
    public Backoff afterSession(Duration length) {
        return isLong(length) ? new Backoff(1) : afterFailure();
    }

    /** Returns whether a connection that lasted this long counts as a successful attempt. */
    static boolean isLong(Duration length) {
        return length.compareTo(SHORT_SESSION) >= 0;
    }
}
