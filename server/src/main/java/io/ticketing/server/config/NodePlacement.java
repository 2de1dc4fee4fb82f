package io.ticketing.server.config;

import io.ticketing.protocol.HostPort;
import java.util.List;

/**
 * Which node of which cluster this server is.
 *
 * @param lists one for each wire, all of one length; the first one's ports are what the other ports follow from
 * @param self as it was written
 */
record NodePlacement(int slot, List<PeerList> lists, Stated self) {
    /** How many nodes there are. */
    int size() {
        return first().size();
    }

    /** The nodes' addresses that the conventional ports follow from. */
    List<HostPort> first() {
        return lists.getFirst().addresses();
    }

    /** This node's address in that list. */
    HostPort own(PeerList list) {
        return list.addresses().get(slot);
    }
}
