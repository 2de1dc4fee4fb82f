package io.ticketing.app.operations.analysis.account;

import io.ticketing.app.operations.analysis.client.Client;
import java.util.concurrent.TimeUnit;

/**
 * The time in which one client has asked for the keys of a pattern. Times are from the local monotonic clock.
 *
 * @param lastNanos its last request, or the present instant while it waits
 */
public record Stay(Client client, long firstNanos, long lastNanos, long requests) {
    /** Even a busy client pauses for this long. */
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** Random requests hardly ever leave a pause of this many times their mean one. */
    private static final int PAUSES = 10;

    Stay plus(Stay other) {
        return new Stay(
                client,
                Math.min(firstNanos, other.firstNanos),
                Math.max(lastNanos, other.lastNanos),
                requests + other.requests);
    }

    /** Returns whether this stay covers at least half of what another one has lasted since an instant. */
    boolean coversMostOf(Stay other, long sinceNanos) {
        long fromNanos = Math.max(sinceNanos, other.firstNanos);
        return 2 * (Math.min(lastNanos, other.lastNanos) - Math.max(firstNanos, fromNanos))
                >= other.lastNanos - fromNanos;
    }

    /** Returns whether the client has stopped asking. */
    public boolean isOver(long nowNanos) {
        return nowNanos - lastNanos
                > Math.max(PAUSE_NANOS, PAUSES * ((lastNanos - firstNanos) / Math.max(1, requests)));
    }
}
