package io.ticketing.server.relay.table;

import io.ticketing.server.lock.Requester;
import io.ticketing.server.relay.RelayedRequest;
import org.jspecify.annotations.Nullable;

/** A release that the server has not answered yet. */
final class SeenRelease implements SeenRequest {
    final RelayedRequest.Release request;
    final Requester requester;
    /** The grant whose token and keys the release names, or null if the relay knows no such grant. */
    final @Nullable SeenGrant grant;

    /** Whether observers have been told of the request. */
    boolean isAnnounced;
    /** Whether the reply will never arrive, although the server may have carried out the request. */
    boolean isInDoubt;

    SeenRelease(RelayedRequest.Release request, SeenConnection connection, @Nullable SeenGrant grant) {
        this.request = request;
        this.requester = new Requester(connection.info.number(), 0);
        this.grant = grant;
    }
}
