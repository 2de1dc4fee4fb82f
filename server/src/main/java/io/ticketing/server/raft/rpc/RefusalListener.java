package io.ticketing.server.raft.rpc;

import java.io.IOException;
import java.net.InetSocketAddress;

/** Is notified of connections that a node refuses on its raft port. */
@FunctionalInterface
public interface RefusalListener {
    /** Called on a connection's thread after the connection was closed for invalid input or a failed TLS handshake. */
    void onRefused(InetSocketAddress peer, IOException why);
}
