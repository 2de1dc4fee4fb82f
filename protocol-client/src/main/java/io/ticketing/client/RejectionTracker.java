package io.ticketing.client;

import io.ticketing.protocol.HostPort;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Tracks which nodes have rejected the client. A single node may have an expired certificate or a wrong token, so the
 * client counts as rejected only when a majority of the nodes agree.
 */
final class RejectionTracker {
    private final Set<HostPort> nodes;
    private final Map<HostPort, Refusal> byNode = new LinkedHashMap<>();

    RejectionTracker(List<HostPort> nodes) {
        this.nodes = new HashSet<>(nodes);
    }

    void add(HostPort node) {
        nodes.add(node);
    }

    /**
     * Records why a connection to this node ended, and returns the reason to act on. That is the given reason, except
     * that a rejection becomes {@link SessionEnd.PassedOver} (try another node) as long as only a minority of the nodes
     * has rejected the client.
     */
    SessionEnd record(HostPort node, SessionEnd end) {
        if (!(end instanceof SessionEnd.Rejected)) {
            byNode.remove(node);
            return end;
        }
        byNode.put(node, end.refusal());
        return 2 * byNode.size() <= nodes.size() ? new SessionEnd.PassedOver(end.refusal()) : end;
    }

    /** Returns the refusal of one node that has rejected the client, if there is one. */
    Optional<Refusal> any() {
        return byNode.values().stream().findFirst();
    }

    void reset() {
        byNode.clear();
    }
}
