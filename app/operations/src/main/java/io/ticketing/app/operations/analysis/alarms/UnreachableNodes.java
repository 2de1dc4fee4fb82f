package io.ticketing.app.operations.analysis.alarms;

import io.ticketing.app.operations.state.Link;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.app.operations.state.Nodes;
import io.ticketing.protocol.HostPort;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/** Tracks which nodes are unreachable and since when, by client address. Times are from the local monotonic clock. */
final class UnreachableNodes {
    private final Map<HostPort, Long> sinceNanos = new HashMap<>();

    /**
     * The nodes that a leader has not heard from for longer than {@link Threshold.NodeDown#GRACE_NANOS}, and that have
     * not been seen since.
     */
    private final Set<HostPort> missedByLeader = new HashSet<>();

    /** The nodes for which the history has no data at this point. They may be healthy. */
    private final Set<HostPort> withoutHistory = new HashSet<>();

    private Nodes nodes = Nodes.NONE;

    void accept(Nodes next, long nowNanos) {
        nodes = next;
        next.all().forEach(node -> accept(node, nowNanos));
        sinceNanos.keySet().removeIf(client -> node(client).isEmpty());
        withoutHistory.retainAll(sinceNanos.keySet());
        missedByLeader.retainAll(sinceNanos.keySet());
    }

    private void accept(NodeState node, long nowNanos) {
        HostPort client = node.endpoint().client();
        boolean lackedHistory = node.lacksHistory() ? !withoutHistory.add(client) : withoutHistory.remove(client);
        if (lackedHistory && !missedByLeader.contains(client)) {
            sinceNanos.remove(client);
        }
        if (node.isLive() || nodes.awaitsLogin(node)) {
            sinceNanos.remove(client);
            return;
        }
        Optional<Long> contact = lastContact(node);
        if (!node.lacksHistory()) {
            sinceNanos.merge(client, contact.orElse(nowNanos), Math::min);
            return;
        }
        // If a node has no history for this time, only the other nodes can show whether it was down. A leader's report
        // remains valid after that leader is gone.
        if (hasPeerContact(node)) {
            missedByLeader.remove(client);
        }
        if (!missedByLeader.contains(client)) {
            sinceNanos.put(client, contact.orElse(nowNanos));
            if (nowNanos - contact.orElse(nowNanos) > Threshold.NodeDown.GRACE_NANOS) {
                missedByLeader.add(client);
            }
        }
    }

    /** Returns when the leader last heard from this node, which may be long before observation began. */
    private Optional<Long> lastContact(NodeState node) {
        return nodes.leader().map(NodeState::facts).flatMap(leader -> leader.figures().getFollowersList().stream()
                .filter(follower -> follower.getSlot() == node.slot())
                .findAny()
                .map(follower ->
                        leader.statisticsNanos() - TimeUnit.MILLISECONDS.toNanos(follower.getSinceContactMillis())));
    }

    /**
     * Returns whether other nodes can reach this node. If a new leader has never heard from the node, it reports the
     * time of its own election as the time of the node's last reply, so only a later time counts.
     */
    private boolean hasPeerContact(NodeState node) {
        return nodes.leader()
                .map(leader -> lastContact(node)
                        .filter(contact -> contact > leader.claimedSinceNanos()
                                && leader.facts().statisticsNanos() - contact < Threshold.NodeDown.GRACE_NANOS / 2)
                        .isPresent())
                .orElseGet(() -> nodes.link() instanceof Link.NoLeader none
                        && none.claimed().equals(node.name()));
    }

    /**
     * Returns whether an alarm is about a node that the leader can reach, or that the other nodes follow as their
     * leader.
     */
    boolean isReachableByPeers(AlarmSubject subject) {
        return subject instanceof AlarmSubject.OfNode(HostPort client)
                && node(client).filter(this::hasPeerContact).isPresent();
    }

    private Optional<NodeState> node(HostPort client) {
        return nodes.all().stream()
                .filter(node -> node.endpoint().client().equals(client))
                .findFirst();
    }

    /** Returns since when this node has been unreachable. The node must be one that {@link #forEach} visits. */
    long sinceNanos(HostPort client) {
        return Objects.requireNonNull(sinceNanos.get(client));
    }

    /**
     * Visits each unreachable node with the time since when it has been unreachable. A node whose keys are being loaded
     * is skipped, but its time keeps running, because each attempt may lose the connection again.
     */
    void forEach(BiConsumer<HostPort, Long> visitor) {
        nodes.all().stream()
                .filter(node -> !node.link().isReading())
                .map(node -> node.endpoint().client())
                .filter(sinceNanos::containsKey)
                .filter(client -> !withoutHistory.contains(client) || missedByLeader.contains(client))
                .forEach(client -> visitor.accept(client, sinceNanos(client)));
    }
}
