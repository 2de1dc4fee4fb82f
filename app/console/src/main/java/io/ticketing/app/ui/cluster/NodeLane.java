package io.ticketing.app.ui.cluster;

import io.ticketing.app.state.NodeState;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** What one node was over time, and when it was started again. Bounded. Instants are of the local monotonic clock. */
final class NodeLane {
    private static final int KEPT = 500;

    private final NavigableMap<Long, NodeCondition> changes = new TreeMap<>();
    private final ArrayDeque<Long> restarts = new ArrayDeque<>();
    private String serverId = "";

    void observe(NodeState node, long nowNanos) {
        String id = node.facts().welcome().getServerId();
        if (!serverId.isEmpty() && !serverId.equals(id)) {
            restarts.add(nowNanos);
        }
        serverId = id;
        NodeCondition now = NodeCondition.of(node);
        if (changes.isEmpty()) {
            changes.put(nowNanos, now);
        }
        // That the console gives up a silent link tells nothing new of the node.
        else if (now != standing() && (node.isLive() || standing() != NodeCondition.UNSEEN)) {
            boolean isNewClaim = node.isLive() && (now == NodeCondition.LEADS || standing() == NodeCondition.LEADS);
            changes.put(
                    Math.max(
                            changes.lastKey() + 1,
                            isNewClaim ? node.claimedSinceNanos() : node.facts().figuresNanos()),
                    now);
        }
        if (changes.size() > KEPT) {
            changes.pollFirstEntry();
        }
        if (restarts.size() > KEPT) {
            restarts.removeFirst();
        }
    }

    NodeCondition standing() {
        return at(Long.MAX_VALUE);
    }

    NodeCondition at(long nanos) {
        return Optional.ofNullable(changes.floorEntry(nanos))
                .map(Map.Entry::getValue)
                .orElse(NodeCondition.UNSEEN);
    }

    /** Each lasts until the next. A node is away or unseen from its last word on, not from when that was noticed. */
    NavigableMap<Long, NodeCondition> changes() {
        return changes;
    }

    Collection<Long> restarts() {
        return restarts;
    }
}
