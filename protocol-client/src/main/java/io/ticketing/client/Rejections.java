package io.ticketing.client;

import io.ticketing.protocol.HostPort;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Which nodes reject the client. One with an expired certificate or another token does not speak for its cluster; most do. */
final class Rejections {
    private final int majority;
    private final Map<HostPort, Refusal> byNode = new LinkedHashMap<>();

    Rejections(List<HostPort> nodes) {
        this.majority = Set.copyOf(nodes).size() / 2 + 1;
    }

    /** Notes how a connection to this node ended, and returns what that means for the client. */
    SessionEnd note(HostPort node, SessionEnd end) {
        if (!(end instanceof SessionEnd.Rejected)) {
            byNode.remove(node);
            return end;
        }
        byNode.put(node, end.refusal());
        return byNode.size() < majority ? new SessionEnd.PassedOver(end.refusal()) : end;
    }

    /** Why a node rejects the client, if one does. */
    Optional<Refusal> any() {
        return byNode.values().stream().findFirst();
    }

    void forget() {
        byNode.clear();
    }
}
