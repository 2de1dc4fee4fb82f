package io.ticketing.server.wire04;

import io.ticketing.wire.v04.Handshake;
import io.ticketing.wire.v04.WireLimits;

/**
 * Who a server says it is. Source: {@code docs/wire.md}, wire 0.4, handshake.
 *
 * @param slot the node's, {@link WireLimits#NO_SLOT} in single mode
 * @param fingerprint 32 bytes, which clients must know too
 */
@SuppressWarnings("ArrayRecordComponent") // The bytes are never changed.
public record Identity(boolean isCluster, int slot, byte[] fingerprint) {
    /** A server in single mode. */
    public static Identity single() {
        return new Identity(false, WireLimits.NO_SLOT, Handshake.singleModeFingerprint());
    }

    /** A node of a cluster. */
    public static Identity node(int slot, byte[] fingerprint) {
        return new Identity(true, slot, fingerprint.clone());
    }
}
