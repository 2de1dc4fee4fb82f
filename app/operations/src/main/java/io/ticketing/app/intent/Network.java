package io.ticketing.app.intent;

import io.ticketing.app.state.Target;
import io.ticketing.client.ConnectionState;
import io.ticketing.client.TicketingClient;
import io.ticketing.observer.ObserverSession;
import io.ticketing.observer.ObserverSubscription;
import io.ticketing.observer.Signal;
import io.ticketing.protocol.HostPort;
import java.util.List;
import java.util.function.Consumer;

/** The way to servers; tests put their own in its place. */
public interface Network {
    /**
     * Opens a client to the target.
     *
     * @param addresses the server, or all nodes of the cluster
     * @param connection told each change on the client's thread
     */
    TicketingClient client(Target target, List<HostPort> addresses, Consumer<ConnectionState> connection);

    /**
     * Begins to observe a node of the target.
     *
     * @param node its observer address
     */
    ObserverSession observe(Target target, HostPort node, ObserverSubscription subscription, Consumer<Signal> signals);
}
