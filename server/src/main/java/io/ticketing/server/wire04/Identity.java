package io.ticketing.server.wire04;

import io.ticketing.wire.v04.Handshake;
import io.ticketing.wire.v04.WireLimits;

/**
 * The identity that a server presents in the wire 0.4 handshake. See {@code docs/wire.md}.
 *
 * @param slot the node's index in the cluster, or {@link WireLimits#NO_SLOT} for a single server
 * @param fingerprint the 32 bytes that identify the cluster, which clients must also know
 */
@SuppressWarnings("ArrayRecordComponent") // The bytes are never changed.
public record Identity(boolean isCluster, int slot, byte[] fingerprint) {
    public static Identity single() {
        return new Identity(false, WireLimits.NO_SLOT, Handshake.singleModeFingerprint());
    }

    public static Identity node(int slot, byte[] fingerprint) {
        return new Identity(true, slot, fingerprint.clone());
    }
}
