package io.ticketing.wire.v04;

import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;

/** The limits of wire protocol 0.4. See {@code docs/wire.md}. */
public final class WireLimits {
    /** The maximum wait of one request. */
    public static final int MAX_WAIT_SECONDS = 255;
    /** The maximum lease. The minimum is 1 second. */
    public static final int MAX_LEASE_SECONDS = 250;
    /**
     * The value that is sent in place of a node's index in the cluster if the leader is unknown, or if the server is
     * not part of a cluster.
     */
    public static final int NO_SLOT = 255;

    static final int HEADER_BYTES = 3;
    static final int MAX_SET_BYTES = 1 + KeySet.MAX_KEYS * (1 + Key.MAX_BYTES);

    private WireLimits() {}
}
