package io.ticketing.server.endtoend;

import io.ticketing.protocol.WireVersion;

/**
 * Lists every difference between the two wire protocol versions that an application can notice through the client
 * library. Everything else is the same in both versions, and the {@link WireContract} tests verify that.
 *
 * <p>Applications cannot see two further differences. A line feed between frames is a keep-alive on 0.3 but closes a
 * 0.4 connection ({@link BadInputTest}, {@link BadInput04Test}). And only on 0.4 does an error reply identify its
 * request. In addition, a 0.3 port can be configured so that a wait of 0 waits forever, and a 0.4 port cannot.
 */
enum Wire {
    V0_3(WireVersion.V0_3),
    V0_4(WireVersion.V0_4);

    private final WireVersion version;

    Wire(WireVersion version) {
        this.version = version;
    }

    WireVersion version() {
        return version;
    }

    /**
     * Wire 0.3 sends and echoes the owner id. Wire 0.4 has no owner id, and the server derives one from the connection
     * and the request id.
     */
    boolean carriesTheOwner() {
        return this == V0_3;
    }

    /**
     * Wire 0.3 identifies an acquire by owner and key, so a concurrent duplicate is refused. Wire 0.4 identifies it by
     * its request id.
     */
    boolean takesAnOwnerTwiceAtATime() {
        return this == V0_4;
    }

    /** Wire 0.4 supports sets of 2 to 16 keys. On wire 0.3 the client refuses them before sending anything. */
    boolean takesKeySets() {
        return this == V0_4;
    }

    /**
     * On wire 0.3 the client sends a release of fencing token 0, although that token never belongs to a holder. Wire
     * 0.4 has no token 0, and the client refuses such a release.
     */
    boolean asksForTokenZero() {
        return this == V0_3;
    }

    /** The wait has two bytes on wire 0.3 and one byte on wire 0.4. */
    int longestWaitSeconds() {
        return this == V0_3 ? 65_535 : 255;
    }

    /** The lease has two bytes on wire 0.3. Wire 0.4 defines its own limit. */
    int longestLeaseSeconds() {
        return this == V0_3 ? 65_535 : 250;
    }

    /**
     * Wire 0.4 requires the clients' shared secret to have at least 16 bytes. The client does not even try a shorter
     * one.
     */
    int shortestTokenBytes() {
        return this == V0_3 ? 1 : 16;
    }

    /**
     * The handshake digest of wire 0.4 pads the shared secret with NULs to 64 bytes, so trailing NULs make no
     * difference there.
     */
    boolean distinguishesTrailingNulsInTokens() {
        return this == V0_3;
    }

    /** Returns the protocol version as it is written in the configuration, such as "0.3". */
    @Override
    public String toString() {
        return version.label();
    }
}
