package io.ticketing.app.intent;

import io.ticketing.observer.ObserverSession;
import io.ticketing.observer.ObserverSubscription;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;

/** An observer session for every node, opened, changed and closed until they are what is wanted. On one thread. */
final class ObserverSessions implements AutoCloseable {
    private final BiFunction<HostPort, ObserverSubscription, ObserverSession> opener;
    private final Map<HostPort, Open> open = new HashMap<>();
    private Set<Key> queues = Set.of();

    /** An observer session and what it was last asked for. */
    private record Open(ObserverSession session, WantedConnections.Session wanted) {}

    /** @param opener begins to observe the node at this observer address */
    ObserverSessions(BiFunction<HostPort, ObserverSubscription, ObserverSession> opener) {
        this.opener = opener;
    }

    void become(List<WantedConnections.Session> wanted) {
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

    /** Has the wait queues of these keys told by whoever tells the keys. */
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
