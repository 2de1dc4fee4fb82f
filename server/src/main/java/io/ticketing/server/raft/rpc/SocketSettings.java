package io.ticketing.server.raft.rpc;

import java.net.InetSocketAddress;
import org.apache.ratis.conf.Parameters;

/**
 * The settings of a node's transport.
 *
 * @param address the address to listen on
 * @param peers the other nodes; the transport closes this map when it closes
 * @param refusals is notified of refused connections
 */
public record SocketSettings(
        InetSocketAddress address, PeerSecurity security, PeerMap peers, RpcHooks hooks, RefusalListener refusals) {
    /** Wraps these settings in the parameters that Ratis passes to {@link SocketRpcType}. */
    public Parameters parameters() {
        Parameters parameters = new Parameters();
        parameters.put(SocketSettings.class.getName(), this, SocketSettings.class);
        return parameters;
    }

    static SocketSettings in(Parameters parameters) {
        return parameters.getNonNull(SocketSettings.class.getName(), SocketSettings.class);
    }
}
