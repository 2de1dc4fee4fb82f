package io.ticketing.app.intent;

import io.ticketing.app.state.Action;
import io.ticketing.app.state.ConsoleState;
import io.ticketing.app.state.SerialExecutor;
import io.ticketing.app.state.Store;
import io.ticketing.app.state.Target;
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
 * Looks at a server or all nodes of a cluster for a store, and opens no client: nothing can be sent. What it opens follows the
 * state, on a thread of its own.
 */
public final class ObserveOnlyConnections implements AutoCloseable {
    private final ExecutorService thread = new SerialExecutor("watching");
    private final Store store;
    private final Target target;
    private final Observing network;
    private final ObserverSessions sessions = new ObserverSessions(this::observe);
    private final Store.Subscription following;
    /** On the state thread only. */
    private List<WantedConnections.Session> last = List.of();

    /** On the state thread only. */
    private ObserverSubscription scope;

    /** Begins to observe a node. */
    @FunctionalInterface
    public interface Observing {
        /** Opens a session with the node at this observer address. */
        ObserverSession observe(HostPort node, ObserverSubscription subscription, Consumer<Signal> signals);
    }

    /** Begins to look at all of this target, as the only one of the store. */
    public ObserveOnlyConnections(Store store, Target target, Observing network) {
        this(store, target, ObserverSubscription.EVERYTHING, network);
    }

    /** The same for these keys, queues and events alone. */
    public ObserveOnlyConnections(Store store, Target target, ObserverSubscription scope, Observing network) {
        this.scope = scope;
        this.store = store;
        this.target = target;
        this.network = network;
        this.following = store.listen((state, _) -> follow(state));
        store.dispatch(new Action.TargetChosen(target, false));
    }

    /** Looks at these keys, queues and events from now on. On the state thread only. */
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
                sessions.become(wanted);
            });
        }
    }

    private ObserverSession observe(HostPort node, ObserverSubscription subscription) {
        return network.observe(node, subscription, signal -> store.dispatch(new Action.Observed(target, node, signal)));
    }

    /** Closes every session; waits for it. */
    @Override
    public void close() {
        following.close();
        thread.execute(sessions::close);
        thread.close();
    }
}
