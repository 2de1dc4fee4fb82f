package io.ticketing.app.operations.connection;

import io.ticketing.client.ConnectionState;
import io.ticketing.client.TicketingClient;
import io.ticketing.observer.ObserverSession;
import io.ticketing.observer.ObserverSubscription;
import io.ticketing.observer.Signal;
import io.ticketing.observer.SnapshotProgress;
import io.ticketing.protocol.HostPort;
import java.util.List;
import java.util.function.Consumer;

/** Opens connections to servers. Tests replace it with a fake. */
public interface Network {
    /**
     * Opens a client for sending lock requests to a server or cluster.
     *
     * @param addresses the address of the server, or the addresses of all nodes of the cluster
     * @param connection called on the client's thread whenever the connection state changes
     */
    TicketingClient client(Target target, List<HostPort> addresses, Consumer<ConnectionState> connection);

    /** Opens a client that sends each request once, to this node. It follows no redirect. */
    TicketingClient clientOfNode(Target target, HostPort node, Consumer<ConnectionState> connection);

    /**
     * Opens an observer session with one node of a server or cluster.
     *
     * @param node the address of the node's observer port
     * @param progress called while a large snapshot arrives
     */
    ObserverSession observe(
            Target target,
            HostPort node,
            ObserverSubscription subscription,
            Consumer<Signal> signals,
            Consumer<SnapshotProgress> progress);
}
