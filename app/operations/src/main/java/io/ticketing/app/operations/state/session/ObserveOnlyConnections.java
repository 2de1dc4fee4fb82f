package io.ticketing.app.operations.state.session;

import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.tunnel.SharedTunnel;
import io.ticketing.app.operations.platform.SerialExecutor;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.Store;
import io.ticketing.observer.ObserverClient;
import io.ticketing.observer.ObserverSession;
import io.ticketing.observer.ObserverSubscription;
import io.ticketing.observer.Signal;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;

/**
 * Keeps the console's state up to date by monitoring a server or all nodes of a cluster. It opens no client connection,
 * so it cannot send requests. It adjusts its sessions to that state on a background thread.
 */
public final class ObserveOnlyConnections implements AutoCloseable {
    private final ExecutorService thread = new SerialExecutor("watching");
    private final Store store;
    private final Target target;
    private final SessionOpener network;
    private final ObserverSessions sessions = new ObserverSessions(this::observe);
    private final Store.Subscription storeSubscription;
    /** Accessed only on the thread that updates the console's state. */
    private List<WantedConnections.Session> last = List.of();

    /** Accessed only on the thread that updates the console's state. */
    private ObserverSubscription scope;

    /** Opens sessions with the observer port of a node. */
    @FunctionalInterface
    public interface SessionOpener {
        /** Opens a session with the node at this observer address. */
        ObserverSession observe(HostPort node, ObserverSubscription subscription, Consumer<Signal> signals);

        /** Opens real sessions under this program name. The caller closes the tunnel after the sessions. */
        static SessionOpener through(SharedTunnel tunnel, Target target, String program) {
            return (node, subscription, signals) -> ObserverClient.start(
                    target.observerOptions(node, program), tunnel.observerRoute(), subscription, signals, _ -> {});
        }
    }

    /** Makes the given server or cluster the current one in the store, and observes all of its keys and events. */
    public ObserveOnlyConnections(Store store, Target target, SessionOpener network) {
        this(store, target, ObserverSubscription.EVERYTHING, network);
    }

    /**
     * Makes the given server or cluster the current one in the store, and observes only the keys, queues and events in
     * {@code scope}.
     */
    public ObserveOnlyConnections(Store store, Target target, ObserverSubscription scope, SessionOpener network) {
        this.scope = scope;
        this.store = store;
        this.target = target;
        this.network = network;
        this.storeSubscription = store.listen((state, _) -> follow(state));
        store.dispatch(new Action.TargetChosen(target, false));
    }

    /**
     * Changes which keys, queues and events are observed. Call this method only on the thread that updates the
     * console's state.
     */
    public void subscribe(ObserverSubscription next) {
        scope = next;
        follow(store.state());
    }

    private void follow(ConsoleState state) {
        List<WantedConnections.Session> wanted = WantedConnections.of(state).sessions().stream()
                .map(session -> session.within(scope))
                .toList();
        if (!wanted.equals(last)) {
            last = wanted;
            Set<Key> queues = scope.queuesOf();
            thread.execute(() -> {
                sessions.watchQueues(queues);
                sessions.reconcile(wanted);
            });
        }
    }

    private ObserverSession observe(HostPort node, ObserverSubscription subscription) {
        return network.observe(node, subscription, signal -> store.dispatch(new Action.Observed(target, node, signal)));
    }

    /** Closes all sessions, and waits until they are closed. */
    @Override
    public void close() {
        storeSubscription.close();
        thread.execute(sessions::close);
        thread.close();
    }
}
