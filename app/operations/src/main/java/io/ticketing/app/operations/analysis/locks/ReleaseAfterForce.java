package io.ticketing.app.operations.analysis.locks;

import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.protocol.Key;

/**
 * A holder's own release after a force release, which means that it worked without the lock. It says nothing about the lease.
 * Times are from the local monotonic clock.
 *
 * @param key the key, or the first key of a set
 * @param forcedBy the address from which the force release came; empty if only the journal tells of it
 * @param grantedNanos when the hold began, or the force release if only the journal tells of it
 * @param untilNanos when the release arrived, or when an outage began that may have delayed it
 * @param wasTakenOver whether the key is known to have been granted again before that
 * @param isOnOwnConnection whether the release came over a connection that is known to be the holder's
 */
public record ReleaseAfterForce(
        Key key,
        long fencingToken,
        Client client,
        String forcedBy,
        long grantedNanos,
        long forcedNanos,
        long untilNanos,
        long releasedNanos,
        boolean wasTakenOver,
        boolean isOnOwnConnection) {}
