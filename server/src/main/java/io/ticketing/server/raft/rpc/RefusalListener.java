package io.ticketing.server.raft.rpc;

import java.io.IOException;
import java.net.InetSocketAddress;

/** Hears whom a node turned away at the port of its log. */
@FunctionalInterface
public interface RefusalListener {
    /**
     * A connection was closed for what came on it. Called on that connection's thread.
     *
     * @param why what was wrong with it
     */
    void tell(InetSocketAddress peer, IOException why);
}
