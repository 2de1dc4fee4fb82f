package io.ticketing.server.raft.rpc;

import java.net.InetSocketAddress;
import org.apache.ratis.conf.Parameters;

/**
 * What the connections of a node need to know.
 *
 * @param address where it listens
 * @param peers closed with the node
 * @param refusals hears whom it turned away
 */
public record SocketSettings(
        InetSocketAddress address, PeerSecurity security, PeerMap peers, PeerRules rules, RefusalListener refusals) {
    /** As Ratis hands them on. */
    public Parameters parameters() {
        Parameters parameters = new Parameters();
        parameters.put(SocketSettings.class.getName(), this, SocketSettings.class);
        return parameters;
    }

    static SocketSettings in(Parameters parameters) {
        return parameters.getNonNull(SocketSettings.class.getName(), SocketSettings.class);
    }
}
