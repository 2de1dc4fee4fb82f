package io.ticketing.app.intent;

import io.ticketing.app.state.ConsoleState;
import io.ticketing.app.state.NodeState;
import io.ticketing.app.state.Nodes;
import io.ticketing.app.state.ReplicaState;
import io.ticketing.app.state.Target;
import io.ticketing.observer.ObserverSubscription;
import io.ticketing.protocol.HostPort;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Which connections a state asks for: a session with every node that did not refuse, with keys and events of the one that leads, and
 * requests to all of them.
 *
 * @param target empty: no connection
 * @param clientAddresses where requests go
 */
record WantedConnections(Optional<Target> target, List<Session> sessions, List<HostPort> clientAddresses) {
    /**
     * A session with one node.
     *
     * @param node its observer address
     * @param subscription what is wanted of it, but for the queues
     * @param reading another number asks for all of it anew
     */
    record Session(HostPort node, ObserverSubscription subscription, int reading) {
        /**
         * The same for no more than this. Events "from now on" are asked of every node: to ask a new leader only once it is known
         * would lose its first ones.
         */
        Session within(ObserverSubscription scope) {
            boolean events = scope.events() && (subscription.events() || !scope.eventsFromOldest());
            ObserverSubscription narrowed = new ObserverSubscription(
                    scope.keyPrefix(),
                    scope.contendedOnly(),
                    scope.expiredOnly(),
                    scope.firstCount(),
                    scope.order(),
                    subscription.keys() ? scope.queuesOf() : Set.of(),
                    events,
                    events && scope.eventsFromOldest(),
                    subscription.figuresEveryMillis(),
                    subscription.keys());
            return new Session(node, narrowed, reading);
        }
    }

    /** Often enough that a new leader is seen at once. */
    private static final int FIGURES_EVERY_MILLIS = 250;

    private static final ObserverSubscription LEADER =
            ObserverSubscription.EVERYTHING.withFiguresEvery(FIGURES_EVERY_MILLIS);
    private static final ObserverSubscription REPLICA = LEADER.withoutEvents();
    private static final ObserverSubscription FOLLOWER = ObserverSubscription.figuresOnly(FIGURES_EVERY_MILLIS);

    /** Before anything is known of the target. */
    static WantedConnections first(Target target) {
        return new WantedConnections(
                Optional.of(target), sessions(Nodes.of(target), Optional.empty()), target.clients());
    }

    static WantedConnections of(ConsoleState state) {
        Optional<HostPort> replica = state.replica().map(ReplicaState::node);
        return new WantedConnections(state.target(), sessions(state.nodes(), replica), state.clientAddresses());
    }

    private static List<Session> sessions(Nodes nodes, Optional<HostPort> replica) {
        return nodes.all().stream()
                .filter(node -> !node.isRefused())
                .map(node -> session(nodes, node, replica))
                .toList();
    }

    private static Session session(Nodes nodes, NodeState node, Optional<HostPort> replica) {
        if (nodes.isSource(node.id())) {
            return new Session(
                    node.id(), nodes.isCluster() ? LEADER : ObserverSubscription.EVERYTHING, nodes.reading());
        }
        boolean compared = replica.filter(node.id()::equals).isPresent();
        return new Session(node.id(), compared ? REPLICA : FOLLOWER, 0);
    }
}
