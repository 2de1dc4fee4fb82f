package io.ticketing.app.insight.locks;

import io.ticketing.app.insight.client.Client;
import io.ticketing.protocol.Key;

/**
 * A holder released its key after its lease had ended, so it had worked without the lock. Instants are of the local monotonic clock.
 *
 * @param key of a set, the first
 * @param endedNanos when the server took the key away; {@code releasedNanos} if it had not done so yet
 * @param wasTakenOver whether the key was granted again before the release came
 */
public record LateRelease(
        Key key,
        long fencingToken,
        Client client,
        long grantedNanos,
        long leaseNanos,
        long endedNanos,
        long releasedNanos,
        boolean wasTakenOver) {

    /** Returns the time from the grant to the release. */
    public long workedNanos() {
        return releasedNanos - grantedNanos;
    }

    /** Returns whether the server answered N, and not R, as a single server does until it has swept the key. */
    public boolean wasRefused() {
        return endedNanos != releasedNanos;
    }
}
