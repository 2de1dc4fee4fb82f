package io.ticketing.server.config;

import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.TypedText;
import io.ticketing.protocol.WireVersion;
import java.util.List;

/**
 * The addresses of a cluster's nodes for the clients of one wire.
 *
 * @param addresses in slot order
 * @param stated as it was written
 */
record PeerList(WireVersion wire, List<HostPort> addresses, Stated stated) {
    private static final String EXAMPLE = "write it like 0.4=10.0.0.1:5225,10.0.0.2:5225,10.0.0.3:5225.";

    /**
     * Reads {@code [WIRE=]HOST:PORT,HOST:PORT,...}; without a wire it is 0.3, as deployed clusters are.
     *
     * @throws IllegalArgumentException with a sentence for people
     */
    static PeerList parse(Stated stated) {
        String text = TypedText.plain(stated.value());
        int equals = text.indexOf('=');
        WireVersion wire = equals < 0
                ? WireVersion.V0_3
                : WireText.parse(text.substring(0, equals).trim(), EXAMPLE);
        return new PeerList(wire, NodeAddresses.clients(text.substring(equals + 1)), stated);
    }

    /** The node's slot, or -1 if it is none of these. */
    int slotOf(HostPort self) {
        return addresses.indexOf(self);
    }
}
