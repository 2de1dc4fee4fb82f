package io.ticketing.app.drills.run;

import io.ticketing.app.operations.state.NodeState;
import io.ticketing.observer.proto.NodeFigures;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Records one node's roles over time, for a drill or for the console. Only the newest entries are kept. Times come from
 * the local monotonic clock. Use it from one thread at a time.
 */
public final class NodeRoles {
    /** A node reports to a drill every 50 ms. A longer gap than this is no longer explained by a busy machine. */
    private static final long MAX_GAP_NANOS = TimeUnit.MILLISECONDS.toNanos(750);

    private static final int MAX_ENTRIES = 2_000;

    private final NavigableMap<Long, NodeRole> changes = new TreeMap<>();
    private final ArrayDeque<Long> restarts = new ArrayDeque<>();
    private String serverId = "";
    private long lastReportNanos = Long.MIN_VALUE;

    /** Adds a report that a drill has received. A drill learns of a node's absence only from its silence. */
    void report(NodeFigures figures, long atNanos) {
        if (!changes.isEmpty()) {
            enter(reportedAt(atNanos), lastReportNanos);
        }
        enter(NodeRole.of(figures), atNanos);
        lastReportNanos = atNanos;
    }

    /** Adds what the console knows of the node, which includes its connection and its restarts. */
    public void observe(NodeState node, long nowNanos) {
        String id = node.facts().welcome().getServerId();
        if (!serverId.isEmpty() && !serverId.equals(id)) {
            restarts.add(nowNanos);
        }
        serverId = id;
        NodeRole now = NodeRole.of(node);
        if (changes.isEmpty()) {
            enter(now, nowNanos);
        }
        // When the console gives up on a connection that has gone silent, it learns nothing new about the node.
        else if (node.isLive() || current() != NodeRole.UNSEEN) {
            enter(now, changeNanos(node, now));
        }
        if (node.hasStatistics()) {
            lastReportNanos = node.facts().statisticsNanos();
        }
        if (restarts.size() > MAX_ENTRIES) {
            restarts.removeFirst();
        }
    }

    private void enter(NodeRole role, long atNanos) {
        if (changes.isEmpty() || role != current()) {
            changes.put(changes.isEmpty() ? atNanos : Math.max(changes.lastKey() + 1, atNanos), role);
        }
        if (changes.size() > MAX_ENTRIES) {
            changes.pollFirstEntry();
        }
    }

    /**
     * Returns when the node entered its new role. A node reports since when it has known its leader, which dates
     * a change of leadership exactly. That instant counts only if it is newer than the previous report, because a node
     * that hands over or wakes from a pause still reports the start of its old leadership.
     */
    private long changeNanos(NodeState node, NodeRole now) {
        boolean isNewClaim = node.isLive()
                && (now == NodeRole.LEADER || current() == NodeRole.LEADER)
                && node.claimedSinceNanos() > lastReportNanos;
        return isNewClaim ? node.claimedSinceNanos() : node.facts().statisticsNanos();
    }

    /** Returns the role of the last report, unless that is too old at this instant. */
    NodeRole reportedAt(long nowNanos) {
        return changes.isEmpty() || nowNanos - lastReportNanos > MAX_GAP_NANOS ? NodeRole.UNSEEN : current();
    }

    /** Returns the periods in which the node was running, up to its last report. */
    Stream<RoleSpan> spans(int node) {
        return changes.entrySet().stream()
                .filter(change -> change.getValue() != NodeRole.AWAY && change.getValue() != NodeRole.UNSEEN)
                .map(change -> new RoleSpan(
                        node,
                        change.getValue(),
                        change.getKey(),
                        Objects.requireNonNullElse(changes.higherKey(change.getKey()), lastReportNanos)));
    }

    public NodeRole current() {
        return at(Long.MAX_VALUE);
    }

    public NodeRole at(long nanos) {
        return Optional.ofNullable(changes.floorEntry(nanos))
                .map(Map.Entry::getValue)
                .orElse(NodeRole.UNSEEN);
    }

    /**
     * Returns the node's roles by their start time; each lasts until the next. A node counts as disconnected or
     * silent from its last message, not from when the console noticed.
     */
    public NavigableMap<Long, NodeRole> changes() {
        return Collections.unmodifiableNavigableMap(changes);
    }

    public List<Long> restarts() {
        return List.copyOf(restarts);
    }
}
