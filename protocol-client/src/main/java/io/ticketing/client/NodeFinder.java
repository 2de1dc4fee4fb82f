package io.ticketing.client;

import io.ticketing.protocol.HostPort;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * Lets a client reach the nodes of a cluster whose addresses it was not given. The client asks only after a node at one
 * of its addresses has accepted it, and sends a request to a further address only if the node there names a known
 * address as its leader. That cannot tell apart two clusters with the same addresses.
 *
 * <p>The methods are called on the client's I/O thread, and must not block.
 */
public interface NodeFinder {
    /** Returns whether the client may connect to an address that the node at {@code from} has named. */
    boolean allows(HostPort from, HostPort named);

    /**
     * Looks up the client addresses of the cluster's nodes. Requests may wait for the result, so it must come within
     * seconds, and be empty if nothing is found. It must also be empty if the client's addresses are forwarded to the
     * cluster, whose own addresses can then lead to another cluster. It is called at most once with each argument.
     *
     * @param isNeeded whether the leader is missing. Otherwise the client only prepares for the loss of its node
     */
    CompletionStage<List<HostPort>> lookUp(boolean isNeeded);
}
