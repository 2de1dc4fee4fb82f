package io.ticketing.server.raft.rpc;

import java.net.InetSocketAddress;
import org.apache.ratis.conf.Parameters;

/** What the connections of a node, or of who looks after a cluster, need to know. */
public sealed interface SocketSettings {
    /** How they are secured. */
    PeerSecurity security();

    /**
     * Of a node.
     *
     * @param address where it listens
     * @param peers closed with the node
     * @param refusals hears whom it turned away
     */
    record OfNode(
            InetSocketAddress address, PeerSecurity security, PeerMap peers, PeerRules rules, RefusalListener refusals)
            implements SocketSettings {}

    /** Of somebody who only asks. */
    record OfClient(PeerSecurity security) implements SocketSettings {}

    /** As Ratis hands them on. */
    default Parameters parameters() {
        Parameters parameters = new Parameters();
        parameters.put(SocketSettings.class.getName(), this, SocketSettings.class);
        return parameters;
    }

    /** What {@link #parameters} put in. */
    static SocketSettings in(Parameters parameters) {
        return parameters.getNonNull(SocketSettings.class.getName(), SocketSettings.class);
    }
}
