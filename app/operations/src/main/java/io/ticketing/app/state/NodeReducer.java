package io.ticketing.app.state;

import io.ticketing.app.words.StoredProblems;
import io.ticketing.observer.ObserverSignal;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.problem.Problem;

/** What a node's observer session reports, as the next state of the nodes. On the state thread only. */
final class NodeReducer {
    private final RecentChecksums checksums = new RecentChecksums();

    /** What was read of the source is complete from a snapshot on, until the connection is lost. */
    Nodes after(Nodes nodes, NodeState node, ObserverSignal signal, long nowNanos) {
        ServerFacts facts = node.facts();
        return switch (signal) {
            case ObserverSignal.Connecting next -> nodes.with(node.withLink(new Link.Connecting(next.attempt())));
            case ObserverSignal.Connected connected ->
                welcomed(nodes, node, connected.welcome()).read(node, false);
            case ObserverSignal.Refused refused ->
                nodes.with(node.withLink(new Link.Refused(coded(refused.problem()))));
            case ObserverSignal.Silent silent -> nodes.with(node.withLink(new Link.Silent(silent.lastFrameNanos())));
            case ObserverSignal.Heard _ ->
                nodes.with(node.withLink(
                        nodes.isCluster() || nodes.isRead() ? new Link.Live() : new Link.Connecting(1, true)));
            case ObserverSignal.Lost lost ->
                nodes.with(node.withLink(new Link.Lost(coded(lost.problem()), lost.nextTryNanos())))
                        .read(node, false);
            case ObserverSignal.Snapshot snapshot ->
                nodes.with(snapshot(node, snapshot)).read(node, true);
            case ObserverSignal.Delta delta ->
                nodes.with(node.withFacts(facts.withKeys(delta.keysInAll(), delta.asOfNanos())));
            case ObserverSignal.Events _ -> nodes;
            case ObserverSignal.Figures figures -> figures(nodes, node, figures.figures(), figures.asOfNanos());
            case ObserverSignal.RoundTrip(long tripNanos, long offsetMillis) ->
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

    /** A single server is live once its keys are read; a node of a cluster once it has reported its role. */
    private static NodeState snapshot(NodeState node, ObserverSignal.Snapshot snapshot) {
        NodeState next = node.withFacts(node.facts().withKeys(snapshot.keysInAll(), snapshot.asOfNanos()));
        return next.isOfCluster() ? next : next.withLink(new Link.Live());
    }

    private Nodes figures(Nodes before, NodeState node, NodeFigures figures, long asOfNanos) {
        NodeState next = node.withFacts(node.facts().withFigures(figures, asOfNanos));
        Nodes nodes = before.with(node.isOfCluster() ? next.withLink(new Link.Live()) : next);
        return node.isOfCluster() && figures.getAppliedIndex() != 0
                ? nodes.withDivergences(nodes.divergences().after(node.slot(), checksums.note(node.slot(), figures)))
                : nodes;
    }

    /** One from a recording has lost its code. */
    private static Problem coded(Problem problem) {
        return problem.code().equals("verbatim") ? StoredProblems.read(problem.toString()) : problem;
    }
}
