package io.ticketing.server.observer;

import io.ticketing.observer.ObserverToken;
import io.ticketing.observer.proto.Judge;
import io.ticketing.protocol.HostPort;
import io.ticketing.server.auth.MonitorToken;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What a server or relay tells its built-in monitor, and what decides whether that one runs. Instances are immutable.
 *
 * @param clients the client address that belongs to each of the {@code observers}
 * @param observers the observer ports of this process as they are bound; a monitor learns the other nodes from them
 * @param token lets the monitor write to every node
 * @param certificates the digests of the certificates that the nodes present now; empty without TLS
 * @param judge the monitor that may write to this node now
 */
public record MonitorSite(
        List<HostPort> clients,
        List<HostPort> observers,
        ObserverToken observerToken,
        MonitorToken token,
        Set<String> certificates,
        Optional<Judge> judge,
        Place place) {
    /** The name under which a built-in monitor observes. */
    public static final String PROGRAM = "ticketing built-in monitor";

    /**
     * A node's place in its cluster.
     *
     * @param leader the leader's slot, or -1
     * @param answering the slots of this node and of those that answer it, in order
     */
    public record Place(int slot, int leader, List<Integer> answering) {
        /** The place of a single server or a relay. */
        public static final Place ALONE = new Place(-1, -1, List.of(-1));
    }
}
