package io.ticketing.app.threshold;

import io.ticketing.app.state.Link;
import io.ticketing.app.state.NodeState;
import io.ticketing.app.state.Nodes;
import io.ticketing.protocol.HostPort;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/** Which nodes are not seen, and since when, by their client addresses. Instants are of the local monotonic clock. */
final class UnseenNodes {
    private final Map<HostPort, Long> sinceNanos = new HashMap<>();

    /** The nodes that a leader has missed for longer than the grace, and that nobody has heard since. */
    private final Set<HostPort> missedByLeader = new HashSet<>();

    /** The nodes of which the history says nothing at the moment. They may be well. */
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
        if (node.isLive()) {
            sinceNanos.remove(client);
            return;
        }
        Optional<Long> contact = lastContact(node);
        if (!node.lacksHistory()) {
            sinceNanos.merge(client, contact.orElse(nowNanos), Math::min);
            return;
        }
        // In the history only the other nodes can tell of it. What a leader has told stays true when that leader is
        // gone.
        if (isHeard(node)) {
            missedByLeader.remove(client);
        }
        if (!missedByLeader.contains(client)) {
            sinceNanos.put(client, contact.orElse(nowNanos));
            if (nowNanos - contact.orElse(nowNanos) > Threshold.NodeDown.GRACE_NANOS) {
                missedByLeader.add(client);
            }
        }
    }

    /** When the leader last heard of this node, which may be long before anybody looked. */
    private Optional<Long> lastContact(NodeState node) {
        return nodes.leader().map(NodeState::facts).flatMap(leader -> leader.figures().getFollowersList().stream()
                .filter(follower -> follower.getSlot() == node.slot())
                .findAny()
                .map(follower ->
                        leader.figuresNanos() - TimeUnit.MILLISECONDS.toNanos(follower.getSinceContactMillis())));
    }

    /** A new leader counts from its election for a node that it has never heard, so only a later contact is evidence. */
    private boolean isHeard(NodeState node) {
        return nodes.leader()
                .map(leader -> lastContact(node)
                        .filter(contact -> contact > leader.claimedSinceNanos()
                                && leader.facts().figuresNanos() - contact < Threshold.NodeDown.GRACE_NANOS / 2)
                        .isPresent())
                .orElseGet(() -> nodes.link() instanceof Link.NoLeader none
                        && none.claimed().equals(node.name()));
    }

    /** Whether the subject is a node that the leader hears, or that the others follow as their leader. */
    boolean isHeardByOthers(AlarmSubject subject) {
        return subject instanceof AlarmSubject.OfNode(HostPort client)
                && node(client).filter(this::isHeard).isPresent();
    }

    private Optional<NodeState> node(HostPort client) {
        return nodes.all().stream()
                .filter(node -> node.endpoint().client().equals(client))
                .findFirst();
    }

    /** Since when this node is not seen; it must be one that {@link #forEach} visits. */
    long sinceNanos(HostPort client) {
        return Objects.requireNonNull(sinceNanos.get(client));
    }

    /** Leaves out a node whose keys are being read. Its time runs on, because its connection may be lost each time. */
    void forEach(BiConsumer<HostPort, Long> visitor) {
        nodes.all().stream()
                .filter(node -> !node.link().isReading())
                .map(node -> node.endpoint().client())
                .filter(sinceNanos::containsKey)
                .filter(client -> !withoutHistory.contains(client) || missedByLeader.contains(client))
                .forEach(client -> visitor.accept(client, sinceNanos(client)));
    }
}
