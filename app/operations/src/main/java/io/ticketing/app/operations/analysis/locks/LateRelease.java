package io.ticketing.app.operations.analysis.locks;

import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.protocol.Key;

/**
 * A release that arrived after the lease had ended, which means that the holder worked without the lock. Times are from
 * the local monotonic clock.
 *
 * @param key the key, or the first key of a set
 * @param hold the hold, which has ended with this release unless the server had expired it before
 * @param leaseNanos the lease, which is estimated if the hold does not know it
 * @param workedNanos the time from the grant to the release by the server's clock, or to the start of an outage that may have delayed the release
 * @param wasTakenOver whether the key was granted again before the release arrived
 */
public record LateRelease(
        Key key, EndedSpan hold, long leaseNanos, long releasedNanos, long workedNanos, boolean wasTakenOver) {
    public Client client() {
        return hold.client().current();
    }

    /**
     * Returns whether the server replied N (not the current token) rather than R (released). A single server still
     * replies R until it has swept the expired key.
     */
    public boolean wasRefused() {
        return hold.span().toNanos() != releasedNanos;
    }
}
