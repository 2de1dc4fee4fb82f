package io.ticketing.client;

import java.util.concurrent.CompletableFuture;

/**
 * A low-level, asynchronous client of one server or cluster. Many requests can be in flight, and their replies may
 * arrive in any order. Cancelling a future does not withdraw its request.
 *
 * <p>Implementations are thread-safe. Futures complete on the client's I/O thread, so dependent stages must be short or
 * run on another executor.
 */
public interface TicketingClient extends AutoCloseable {
    /**
     * Requests a lock. If the connection is lost before the reply and retries are on, the request is resent as long as
     * its wait lasts.
     */
    default CompletableFuture<AcquireOutcome> acquire(AcquireRequest request) {
        return acquire(request, WireTap.NONE);
    }

    /**
     * Requests a lock like {@link #acquire(AcquireRequest)}, and passes the raw bytes of the request and its replies to
     * {@code tap}.
     */
    CompletableFuture<AcquireOutcome> acquire(AcquireRequest request, WireTap tap);

    /** Releases a lock if the token is that of the current holder. */
    default CompletableFuture<ReleaseOutcome> release(ReleaseRequest request) {
        return release(request, WireTap.NONE);
    }

    /**
     * Releases a lock like {@link #release(ReleaseRequest)}, and passes the raw bytes of the request and its replies to
     * {@code tap}.
     */
    CompletableFuture<ReleaseOutcome> release(ReleaseRequest request, WireTap tap);

    /** Returns the current state of the connection. */
    ConnectionState connection();

    /**
     * Closes the client. Acquires that were not sent are refused with {@link Refusal.Reason#CLOSED}. Those that were
     * sent complete as unknown, and a grant that still arrives is released. Releases that were requested earlier are
     * finished. Locks whose grants have reached their callers stay held.
     *
     * <p>This takes a few round trips, or about five seconds if the server does not answer. The method blocks
     * meanwhile, so the program may exit when it returns. On the client's I/O thread it returns at once.
     */
    @Override
    void close();
}
