package io.ticketing.app.operations.state.session;

import io.ticketing.observer.ObserverSession;
import io.ticketing.observer.ObserverSubscription;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * Keeps one observer session for each node, and opens, changes and closes sessions to match the wanted list. This class
 * is not thread-safe.
 */
final class ObserverSessions implements AutoCloseable {
    private final BiFunction<HostPort, ObserverSubscription, ObserverSession> opener;
    private final Map<HostPort, Open> open = new HashMap<>();
    private Set<Key> queues = Set.of();

    /** An open session and its current subscription. */
    private record Open(ObserverSession session, WantedConnections.Session wanted) {}

    /**
     * Creates an empty set of sessions.
     *
     * @param opener opens a session with the node at the given observer address
     */
    ObserverSessions(BiFunction<HostPort, ObserverSubscription, ObserverSession> opener) {
        this.opener = opener;
    }

    void reconcile(List<WantedConnections.Session> wanted) {
        List<HostPort> nodes =
                wanted.stream().map(WantedConnections.Session::node).toList();
        List<HostPort> surplus =
                open.keySet().stream().filter(node -> !nodes.contains(node)).toList();
        surplus.forEach(this::close);
        wanted.forEach(this::adjust);
    }

    private void close(HostPort node) {
        Open closed = open.remove(node);
        if (closed != null) {
            closed.session().close();
        }
    }

    private void adjust(WantedConnections.Session wanted) {
        Open known = open.get(wanted.node());
        if (known == null) {
            open.put(wanted.node(), new Open(opener.apply(wanted.node(), subscription(wanted)), wanted));
        } else if (!known.wanted().equals(wanted)) {
            open.put(wanted.node(), new Open(known.session(), wanted));
            known.session().subscribe(subscription(wanted));
        }
    }

    private ObserverSubscription subscription(WantedConnections.Session wanted) {
        return wanted.subscription().events() ? wanted.subscription().withQueuesOf(queues) : wanted.subscription();
    }

    /** Subscribes to the wait queues of these keys in every session that also receives events. */
    void watchQueues(Set<Key> keys) {
        if (queues.equals(keys)) {
            return;
        }
        queues = Set.copyOf(keys);
        open.values().stream()
                .filter(known -> known.wanted().subscription().events())
                .forEach(known -> known.session().subscribe(subscription(known.wanted())));
    }

    @Override
    public void close() {
        List.copyOf(open.keySet()).forEach(this::close);
    }
}
