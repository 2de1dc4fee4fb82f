package io.ticketing.app.operations.state.session;

import io.ticketing.app.operations.connection.Network;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.tunnel.LoginWatch;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.Store;
import io.ticketing.client.ConnectionState;
import io.ticketing.client.TicketingClient;
import io.ticketing.observer.ObserverSession;
import io.ticketing.observer.ObserverSubscription;
import io.ticketing.observer.proto.JournalDepth;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Manages the connections to one server or cluster: a client for lock requests, and an observer session for each node.
 * It opens, changes and closes these connections to match the console's state. Use it only on the thread of the
 * {@code IntentRunner}.
 */
public final class Connections implements AutoCloseable {
    private final Store store;
    private final Network network;
    private final Target target;
    private final LoginWatch logins;
    private final JournalLink journal;
    private final ObserverSessions sessions = new ObserverSessions(this::observe);
    private List<HostPort> clientAddresses = List.of();
    private @Nullable TicketingClient client;

    public Connections(Store store, Network network, Target target) {
        this.store = store;
        this.network = network;
        this.target = target;
        logins = store.followLogins(target);
        journal = new JournalLink(
                JournalDepth.JOURNAL_DEPTH_EVERYTHING,
                () -> target.tokens().client().bytes());
        journal.feed(store, target);
    }

    /** Returns the journal of the nodes, which is written with the client token. */
    public JournalLink journal() {
        return journal;
    }

    /**
     * Returns whether these connections were opened for this very {@link Target} object. If the operator selects the
     * same server again, the new object is equal but does not count.
     */
    @SuppressWarnings("ReferenceEquality")
    public boolean isTo(Target chosen) {
        return target == chosen;
    }

    public Target target() {
        return target;
    }

    public @Nullable TicketingClient client() {
        return client;
    }

    /** Opens a further client of the same nodes, which the caller must close. */
    public TicketingClient openExtraClient(Consumer<ConnectionState> listener) {
        return network.client(target, clientAddresses, listener);
    }

    /** Opens a client that asks only this node, and only once. The caller must close it. */
    public TicketingClient openClientOf(HostPort node, Consumer<ConnectionState> listener) {
        return network.clientOfNode(target, node, listener);
    }

    /** Opens, changes and closes connections until they match the wanted ones. */
    public void reconcile(WantedConnections wanted) {
        if (!wanted.clientAddresses().equals(clientAddresses)) {
            reopenClient(wanted.clientAddresses());
        }
        sessions.reconcile(wanted.sessions());
    }

    private void reopenClient(List<HostPort> addresses) {
        if (client != null) {
            client.close();
        }
        clientAddresses = addresses;
        client = network.client(target, addresses, state -> store.dispatch(new Action.ClientChanged(target, state)));
    }

    private ObserverSession observe(HostPort node, ObserverSubscription subscription) {
        return journal.attach(
                node,
                network.observe(
                        target,
                        node,
                        subscription,
                        signal -> store.dispatch(new Action.Observed(target, node, signal)),
                        progress -> store.dispatch(new Action.KeysArriving(target, node, progress))));
    }

    /** Subscribes to the wait queues of these keys at the node from which the console gets the lock state. */
    public void watchQueues(Set<Key> keys) {
        sessions.watchQueues(keys);
    }

    @Override
    public void close() {
        logins.close();
        sessions.close();
        journal.close();
        if (client != null) {
            client.close();
            client = null;
        }
    }
}
