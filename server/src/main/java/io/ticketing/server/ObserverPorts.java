package io.ticketing.server;

import io.ticketing.protocol.HostPort;
import io.ticketing.server.config.ClusterConfig;
import io.ticketing.server.config.Listener;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/**
 * Knows where the nodes of a cluster can be observed. Each node chooses its own observer port, so the configuration has
 * only the default ones. This class is thread-safe.
 */
final class ObserverPorts {
    private static final int UNKNOWN = 0;

    private final ClusterConfig cluster;
    private final IntUnaryOperator reportedBy;
    private volatile int own = UNKNOWN;

    /**
     * Creates the list.
     *
     * @param reportedBy returns the port that the node at a slot has reported, or 0
     */
    ObserverPorts(ClusterConfig cluster, IntUnaryOperator reportedBy) {
        this.cluster = cluster;
        this.reportedBy = reportedBy;
    }

    /**
     * Notes the ports that this node has bound. If it listens at another client port than the list of peers says, the
     * ports are forwarded, and an observer port at the usual distance is taken to be forwarded likewise.
     */
    void opened(List<Listener> listeners, HostPort observer) {
        boolean isForwarded = listeners.stream()
                .filter(listener -> listener.address().port() + HostPort.OBSERVER_PORT_OFFSET == observer.port())
                .anyMatch(listener -> cluster.self().clients().values().stream()
                        .noneMatch(listed -> listed.port() == listener.address().port()));
        own = isForwarded ? cluster.self().observer().port() : observer.port();
    }

    /** Returns this node's port, or 0 if it has none. */
    int own() {
        return own;
    }

    /** Returns each node's port, or 0 where it is unknown. Ports that collide must be forwarded, so none counts then. */
    List<Integer> reported() {
        List<Integer> ports = slots().mapToObj(slot -> slot == cluster.slot() ? own : reportedBy.applyAsInt(slot))
                .toList();
        boolean collide = addressesWith(ports).stream().distinct().count() < ports.size();
        return collide ? slots().mapToObj(_ -> UNKNOWN).toList() : ports;
    }

    /** Returns each node's address, with the default port where none is known. */
    List<HostPort> addresses() {
        return addressesWith(reported());
    }

    private List<HostPort> addressesWith(List<Integer> ports) {
        return slots().mapToObj(slot -> {
                    HostPort usual = cluster.nodes().get(slot).observer();
                    return ports.get(slot) == UNKNOWN ? usual : usual.withPort(ports.get(slot));
                })
                .toList();
    }

    private IntStream slots() {
        return IntStream.range(0, cluster.nodes().size());
    }
}
