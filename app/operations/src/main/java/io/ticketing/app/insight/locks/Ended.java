package io.ticketing.app.insight.locks;

import io.ticketing.app.insight.client.Client;
import io.ticketing.observer.ObservedEvent;
import org.jspecify.annotations.Nullable;

/**
 * A wait or a hold that has ended.
 *
 * @param request the event that began it or, if that was not seen, the one that ended it
 * @param end the event that ended it; null if that was not seen
 * @param lastedNanos how long it lasted by the server's clock; 0 without {@code end}
 * @param leaseNanos the lease of a hold; 0 for a wait, and where it is not known
 */
public record Ended(
        Bar bar,
        Client client,
        ObservedEvent request,
        @Nullable ObservedEvent end,
        long lastedNanos,
        long leaseNanos) {}
