package io.ticketing.app.console.views.cluster;

import io.ticketing.app.operations.state.NodeState;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Records how one node's condition (such as leading, following or unreachable) changed over time, and when the node
 * restarted. Only the newest entries are kept. Times come from the local monotonic clock.
 */
final class NodeLane {
    private static final int MAX_ENTRIES = 500;

    private final NavigableMap<Long, NodeCondition> changes = new TreeMap<>();
    private final ArrayDeque<Long> restarts = new ArrayDeque<>();
    private String serverId = "";
    private long lastReportNanos = Long.MIN_VALUE;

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
        // When the console gives up on a connection that has gone silent, it learns nothing new about the node.
        else if (now != currentCondition() && (node.isLive() || currentCondition() != NodeCondition.UNSEEN)) {
            changes.put(Math.max(changes.lastKey() + 1, changeNanos(node, now)), now);
        }
        if (node.hasStatistics()) {
            lastReportNanos = node.facts().statisticsNanos();
        }
        if (changes.size() > MAX_ENTRIES) {
            changes.pollFirstEntry();
        }
        if (restarts.size() > MAX_ENTRIES) {
            restarts.removeFirst();
        }
    }

    /**
     * Returns when the node entered its new condition. A node reports since when it has known its leader, which dates
     * a change of leadership exactly. That instant counts only if it is newer than the previous report, because a node
     * that hands over or wakes from a pause still reports the start of its old leadership.
     */
    private long changeNanos(NodeState node, NodeCondition now) {
        boolean isNewClaim = node.isLive()
                && (now == NodeCondition.LEADS || currentCondition() == NodeCondition.LEADS)
                && node.claimedSinceNanos() > lastReportNanos;
        return isNewClaim ? node.claimedSinceNanos() : node.facts().statisticsNanos();
    }

    NodeCondition currentCondition() {
        return at(Long.MAX_VALUE);
    }

    NodeCondition at(long nanos) {
        return Optional.ofNullable(changes.floorEntry(nanos))
                .map(Map.Entry::getValue)
                .orElse(NodeCondition.UNSEEN);
    }

    /**
     * Returns the node's conditions by their start time; each lasts until the next. A node counts as disconnected or
     * silent from its last message, not from when the console noticed.
     */
    NavigableMap<Long, NodeCondition> changes() {
        return changes;
    }

    Collection<Long> restarts() {
        return restarts;
    }
}
