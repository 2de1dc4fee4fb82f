package io.ticketing.app.operations.action;

import io.ticketing.app.operations.state.Attempt;
import io.ticketing.app.operations.state.RequestEntry;
import io.ticketing.client.TicketingClient;
import java.util.concurrent.TimeUnit;

/**
 * Keeps a key for longer in the way of {@code HeldLock.reacquire}: an acquire waits for the key, and the release of the
 * old lock hands the key to it (row R1). The library cannot see the queue, and loses the key to an earlier waiter. The
 * console releases only once the server has reported the acquire as the first waiter.
 *
 * @param client the client of the acquire. The release must use the same connection, because the server drops a waiter
 *     with its connection
 * @param tap the tap of the acquire
 */
record Handover(TicketingClient client, RequestTap tap) {
    static final int WAIT_SECONDS = 5;
    /** A release is sent only this early in the wait, so that it reaches the server before the wait ends. */
    private static final long RELEASE_WITHIN_NANOS = TimeUnit.SECONDS.toNanos(3);

    /** Returns whether a release that is sent now would pass the key to this attempt of the acquire. */
    boolean mayRelease(RequestEntry acquire, Attempt first, long nowNanos) {
        return tap.isOpen(first) && nowNanos - acquire.startedNanos() < RELEASE_WITHIN_NANOS;
    }
}
