package io.ticketing.app.operations.state.session;

import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.app.operations.state.Nodes;
import io.ticketing.app.operations.state.ReplicaState;
import io.ticketing.observer.ObserverSubscription;
import io.ticketing.protocol.HostPort;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The connections that the console's current state requires: an observer session with every node that has not refused
 * the console, and a client for all nodes. Only the leader's session subscribes to both keys and events.
 *
 * @param target the server or cluster, or empty if there should be no connection
 * @param clientAddresses the addresses to which requests are sent
 * @param knownClientAddresses the addresses whose saved safeguards apply
 */
public record WantedConnections(
        Optional<Target> target,
        List<Session> sessions,
        List<HostPort> clientAddresses,
        List<HostPort> knownClientAddresses) {
    /**
     * A wanted session with one node.
     *
     * @param node the node's observer address
     * @param subscription what to subscribe to, apart from the wait queues
     * @param snapshotGeneration a counter; when it changes, the session subscribes again and so gets a new snapshot
     */
    record Session(HostPort node, ObserverSubscription subscription, int snapshotGeneration) {
        /**
         * Returns this session narrowed to the keys and events that {@code scope} selects. If the scope asks for only
         * new events, every node is asked for them, because subscribing to a new leader after it has become known would
         * miss its first events.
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
                    subscription.keys() && scope.keys());
            return new Session(node, narrowed, snapshotGeneration);
        }
    }

    /** Short enough that the console notices a new leader without a visible delay. */
    private static final int STATISTICS_EVERY_MILLIS = 250;

    private static final ObserverSubscription LEADER =
            ObserverSubscription.EVERYTHING.withFiguresEvery(STATISTICS_EVERY_MILLIS);
    private static final ObserverSubscription REPLICA = LEADER.withoutEvents();
    private static final ObserverSubscription FOLLOWER = ObserverSubscription.figuresOnly(STATISTICS_EVERY_MILLIS);

    /** Returns the connections to open before any node has answered. */
    public static WantedConnections first(Target target) {
        return new WantedConnections(
                Optional.of(target), sessions(Nodes.of(target), Optional.empty()), target.clients(), target.clients());
    }

    public static WantedConnections of(ConsoleState state) {
        Optional<HostPort> replica = state.replica().map(ReplicaState::node);
        return new WantedConnections(
                state.target(), sessions(state.nodes(), replica), usableAddresses(state), state.knownClientAddresses());
    }

    /** A client would stay with another server that answers in place of one node, because that never redirects it. */
    private static List<HostPort> usableAddresses(ConsoleState state) {
        Nodes nodes = state.nodes();
        List<HostPort> usable = state.clientAddresses().stream()
                .filter(address -> !nodes.leadsElsewhere(address))
                .toList();
        return usable.isEmpty() || nodes.otherServer().isPresent() ? state.clientAddresses() : usable;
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
                    node.id(),
                    nodes.isCluster() ? LEADER : ObserverSubscription.EVERYTHING,
                    nodes.snapshotGeneration());
        }
        boolean compared = replica.filter(node.id()::equals).isPresent();
        return new Session(node.id(), compared ? REPLICA : FOLLOWER, 0);
    }
}
