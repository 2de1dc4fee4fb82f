package io.ticketing.app.drills.faults.clients;

import io.ticketing.server.relay.RelayedRequest;

/** A request whose reply has not reached the client. Keep-alive probes are not tracked. */
sealed interface OpenRequest {
    RelayedRequest request();

    /** Returns the connection for whose client the request counts. */
    TrackedConnection asker();

    /** An acquire, and the wait that it began. */
    record Acquire(RelayedRequest.Acquire request, Span.Waiting span) implements OpenRequest {
        @Override
        public TrackedConnection asker() {
            return span.connection;
        }
    }

    /** The release of a granted lock. It counts for the holder, even if another process sends it. */
    record Release(RelayedRequest.Release request, Span.Holding hold) implements OpenRequest {
        @Override
        public TrackedConnection asker() {
            return hold.connection;
        }
    }
}
