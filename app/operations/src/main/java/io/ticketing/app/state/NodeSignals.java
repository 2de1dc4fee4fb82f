package io.ticketing.app.state;

import io.ticketing.observer.ObserverSignal;

/** What a node's observer session reports, as the node's next state. */
final class NodeSignals {
    private NodeSignals() {}

    /** The same node where a signal says nothing of the node itself. */
    static NodeState after(NodeState node, ObserverSignal signal, long nowNanos) {
        return switch (signal) {
            case ObserverSignal.Connecting connecting -> node.withLink(new Link.Connecting(connecting.attempt()));
            case ObserverSignal.Connected connected ->
                node.withFacts(node.facts().withWelcome(connected.welcome()));
            case ObserverSignal.Refused refused -> node.withLink(new Link.Refused(refused.sentence()));
            case ObserverSignal.Silent silent -> node.withLink(new Link.Silent(silent.lastFrameNanos()));
            case ObserverSignal.Heard _ -> node.withLink(new Link.Live());
            case ObserverSignal.Lost lost -> node.withLink(new Link.Lost(lost.reason(), lost.nextTryNanos()));
            case ObserverSignal.Snapshot snapshot -> snapshot(node, snapshot);
            case ObserverSignal.Delta delta ->
                node.withFacts(node.facts().withKeys(delta.keysInAll(), delta.asOfNanos()));
            case ObserverSignal.Events _ -> node;
            case ObserverSignal.Figures figures -> figures(node, figures);
            case ObserverSignal.RoundTrip trip ->
                node.withFacts(node.facts().withRoundTrip(trip.roundTripNanos(), trip.wallOffsetMillis(), nowNanos));
        };
    }

    /** A single server is live once its keys are read; a node of a cluster once it has said what part it plays. */
    private static NodeState snapshot(NodeState node, ObserverSignal.Snapshot snapshot) {
        NodeState next = node.withFacts(node.facts().withKeys(snapshot.keysInAll(), snapshot.asOfNanos()));
        return next.isOfCluster() ? next : next.withLink(new Link.Live());
    }

    private static NodeState figures(NodeState node, ObserverSignal.Figures figures) {
        NodeState next = node.withFacts(node.facts().withFigures(figures.figures(), figures.asOfNanos()));
        return next.isOfCluster() ? next.withLink(new Link.Live()) : next;
    }
}
