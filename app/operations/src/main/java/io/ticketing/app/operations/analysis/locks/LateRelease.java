package io.ticketing.app.operations.analysis.locks;

import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.protocol.Key;

/**
 * A release that arrived after the lease had ended, which means that the holder worked without the lock. Times are from
 * the local monotonic clock.
 *
 * @param key the key, or the first key of a set
 * @param endedNanos when the server expired the grant; equal to {@code releasedNanos} if it had not done so yet
 * @param workedNanos the time from the grant to the release by the server's clock, or to the start of an outage that may have delayed the release
 * @param wasTakenOver whether the key was granted again before the release arrived
 * @param isByHand whether a person took the lock
 */
public record LateRelease(
        Key key,
        long fencingToken,
        Client client,
        long grantedNanos,
        long leaseNanos,
        long endedNanos,
        long releasedNanos,
        long workedNanos,
        boolean wasTakenOver,
        boolean isByHand) {

    /**
     * Returns whether the server replied N (not the current token) rather than R (released). A single server still
     * replies R until it has swept the expired key.
     */
    public boolean wasRefused() {
        return endedNanos != releasedNanos;
    }
}
