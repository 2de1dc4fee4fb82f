package io.ticketing.app.operations.state;

import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Welcome;

/**
 * Computes the next state of the {@link Nodes} from a message of the connection that monitors one node. Use it only on
 * the thread that updates the console's state.
 */
final class NodeReducer {
    private final RecentChecksums checksums = new RecentChecksums();

    /**
     * Returns the state of all nodes after one node's message. The keys of the node that supplies the data count as
     * complete from its snapshot until its connection is lost.
     */
    Nodes after(Nodes nodes, NodeState before, Signal signal, long nowNanos) {
        boolean isFollowed = nodes.isSource(before.id()) && nodes.isRead();
        ServerFacts facts =
                before.facts().withEventReach(before.facts().eventReach().after(signal, isFollowed));
        NodeState node = before.withFacts(facts);
        return switch (signal) {
            case Signal.Connecting next -> nodes.with(node.withLink(new Link.Connecting(next.attempt())));
            case Signal.Connected connected ->
                welcomed(nodes, node, connected.welcome()).read(node, false);
            case Signal.Refused refused -> nodes.with(node.withLink(new Link.Refused(refused.problem())));
            case Signal.Silent silent -> nodes.with(node.withLink(new Link.Silent(silent.lastFrameNanos())));
            // The journal has a thread of its own, whose frames say nothing about the locks.
            case Signal.Heard _ when facts.hasHungLoop() -> nodes.with(node);
            case Signal.Heard _ ->
                nodes.with(node.withLink(
                        nodes.isCluster() || nodes.isRead() ? new Link.Live() : new Link.Connecting(1, true)));
            case Signal.Lost lost ->
                nodes.with(node.withLink(new Link.Lost(lost.problem(), lost.nextTryNanos())))
                        .read(node, false);
            case Signal.Snapshot snapshot ->
                nodes.with(snapshot(node, snapshot)).read(node, true);
            case Signal.Delta delta -> nodes.with(node.withFacts(facts.withKeys(delta.keysInAll(), delta.asOfNanos())));
            case Signal.Events _ -> nodes.with(node);
            case Signal.Figures figures -> figures(nodes, node, figures.figures(), figures.asOfNanos());
            case Signal.RoundTrip(long tripNanos, long offsetMillis) ->
                nodes.with(node.withFacts(facts.withRoundTrip(tripNanos, offsetMillis, nowNanos)));
        };
    }

    private Nodes welcomed(Nodes before, NodeState node, Welcome welcome) {
        if (!node.facts().welcome().getServerId().equals(welcome.getServerId())) {
            checksums.forget(welcome.getSlot());
        }
        Link link = node.link() instanceof Link.Connecting connecting
                ? new Link.Connecting(connecting.attempt(), true)
                : node.link();
        NodeState welcomed = node.withLink(link).withFacts(node.facts().withWelcome(welcome));
        Nodes next = before.withAll(NodeDiscovery.after(before.all(), welcomed));
        return before.isCluster() || !next.isCluster() ? next : next.withoutSource();
    }

    /**
     * Applies a snapshot of all keys. A single server's connection then counts as up to date, whereas a cluster node's
     * does when the node reports its Raft role.
     */
    private static NodeState snapshot(NodeState node, Signal.Snapshot snapshot) {
        NodeState next = node.withFacts(node.facts().withKeys(snapshot.keysInAll(), snapshot.asOfNanos()));
        return next.isOfCluster() ? next : next.withLink(new Link.Live());
    }

    private static Nodes withReportedPorts(Nodes before, NodeState told) {
        return before.withAll(NodeDiscovery.withReportedPorts(NodeDiscovery.replaced(before.all(), told), told));
    }

    private Nodes figures(Nodes before, NodeState node, NodeFigures figures, long asOfNanos) {
        NodeState next = node.withFacts(node.facts().withFigures(figures, asOfNanos));
        Nodes nodes =
                node.isOfCluster() ? withReportedPorts(before, next.withLink(new Link.Live())) : before.with(next);
        return node.isOfCluster() && figures.getAppliedIndex() != 0
                ? nodes.withDivergences(nodes.divergences().after(node.slot(), checksums.note(node.slot(), figures)))
                : nodes;
    }
}
