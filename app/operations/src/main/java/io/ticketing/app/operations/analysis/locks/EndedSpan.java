package io.ticketing.app.operations.analysis.locks;

import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.state.clients.HandOwners;
import io.ticketing.observer.ReportedEvent;
import org.jspecify.annotations.Nullable;

/**
 * A wait or a hold that has ended.
 *
 * @param request the event that began it or, if that event was not seen, the event that ended it
 * @param end the event that ended it, or null if that event was not seen
 * @param lastedNanos its duration by the server's clock. A wait counts from its client's first request, which may precede
 *     {@code span}. The duration of a hold is 0 if {@code end} is null
 * @param leaseNanos the lease of a hold; 0 for a wait or if the lease is unknown
 */
public record EndedSpan(
        LockSpan span,
        Client client,
        ReportedEvent request,
        @Nullable ReportedEvent end,
        long lastedNanos,
        long leaseNanos) {
    public boolean isByHand() {
        return HandOwners.isByHand(span.owner());
    }
}
