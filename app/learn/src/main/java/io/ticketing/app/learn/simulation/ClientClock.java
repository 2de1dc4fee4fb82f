package io.ticketing.app.learn.simulation;

import java.util.concurrent.TimeUnit;

/**
 * A client's own clock.
 *
 * @param offsetSeconds what it shows at the start
 * @param ratePercent its speed, where 100 is the speed of the server's clock
 */
public record ClientClock(long offsetSeconds, int ratePercent) {
    public static final ClientClock EXACT = new ClientClock(0, 100);

    long measure(long serverNanos) {
        return serverNanos * ratePercent / 100;
    }

    long readingAt(long serverNanos) {
        return TimeUnit.SECONDS.toNanos(offsetSeconds) + measure(serverNanos);
    }
}
