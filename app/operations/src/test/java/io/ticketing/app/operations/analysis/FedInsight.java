package io.ticketing.app.operations.analysis;

import io.ticketing.app.operations.analysis.locks.InsightLimits;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.Changes;
import io.ticketing.app.operations.state.ClusterObservations;
import io.ticketing.app.operations.state.RequestEntry;
import io.ticketing.app.operations.state.Store;
import io.ticketing.observer.ObservedWaiter;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import java.util.List;

/**
 * Computes statistics from keys and events that a test passes in directly. The simulated server is connected unless the
 * test changes that.
 */
final class FedInsight {
    private static final Target SINGLE = Target.at(HostPort.DEFAULT);

    private final AnalysisRequest request = new AnalysisRequest();
    private final Analysis analysis;
    private final Store store = Store.onCallingThread(this::nowNanos);
    private long nowNanos;
    private boolean hasHeartbeat;

    FedInsight() {
        this(InsightLimits.DEFAULT);
    }

    FedInsight(InsightLimits limits) {
        analysis = new Analysis(request, _ -> 0, limits);
        store.dispatch(new Action.TargetChosen(SINGLE, false));
        store.dispatch(new Action.Observed(SINGLE, new Signal.Snapshot(List.of(), 0, 0)));
    }

    private long nowNanos() {
        return nowNanos;
    }

    void accept(Changes changes, long atNanos) {
        nowNanos = atNanos;
        if (hasHeartbeat) {
            store.dispatch(new Action.Observed(SINGLE, new Signal.Events(changes.events(), 0)));
        }
        analysis.accept(store.state(), changes, atNanos);
    }

    void link(boolean isHeard, long atNanos) {
        store.dispatch(new Action.Observed(
                SINGLE, isHeard ? new Signal.Snapshot(List.of(), 0, atNanos) : new Signal.Silent(atNanos)));
        accept(Changes.NONE, atNanos);
    }

    /** Lets the server answer and promise heartbeats. From then on, events are awaited until {@link #beats} show that none are left. */
    void answersWithHeartbeat(long atNanos) {
        hasHeartbeat = true;
        Welcome welcome = Welcome.newBuilder().setHeartbeatMillis(1_000).build();
        store.dispatch(new Action.Observed(SINGLE, new Signal.Connected(SINGLE.observer(), welcome)));
        accept(Changes.NONE, atNanos);
        link(true, atNanos);
    }

    /** Sends a heartbeat in each second up to this instant. */
    void beats(long untilNanos) {
        while (nowNanos < untilNanos) {
            long atNanos = Math.min(untilNanos, nowNanos + 1_000_000_000L);
            store.dispatch(new Action.Observed(SINGLE, new Signal.Delta(List.of(), List.of(), 0, 0, atNanos)));
            accept(Changes.NONE, atNanos);
        }
    }

    /** Switches to a cluster that the node with index {@code slot} has led since the given time. */
    void leads(int slot, long term, long atNanos) {
        Target cluster = ClusterObservations.cluster();
        nowNanos = atNanos;
        if (!store.state().nodes().isCluster()) {
            store.dispatch(new Action.TargetChosen(cluster, false));
        }
        for (Signal signal : List.of(
                ClusterObservations.connected(slot),
                ClusterObservations.statisticsSignal(
                        ClusterObservations.leads(slot, term, 1).setLeaderClaimMillis(0), atNanos),
                new Signal.Snapshot(List.of(), 0, atNanos))) {
            store.dispatch(new Action.Observed(cluster, ClusterObservations.observer(slot), signal));
        }
        accept(Changes.NONE, atNanos);
    }

    /** Lets a process of the single server with this id answer from the given time on. */
    void serves(String serverId, long atNanos) {
        nowNanos = atNanos;
        store.dispatch(new Action.Observed(
                SINGLE,
                new Signal.Connected(
                        SINGLE.observer(),
                        Welcome.newBuilder().setServerId(serverId).build())));
        accept(Changes.NONE, atNanos);
        link(true, atNanos);
    }

    void started(RequestEntry request) {
        store.dispatch(new Action.RequestStarted(request));
    }

    InsightSnapshot snapshot(InsightQuery query, long atNanos) {
        if (store.state().link().isLive() && atNanos > nowNanos) {
            accept(Changes.NONE, atNanos);
        }
        request.query(_ -> query);
        analysis.refresh(atNanos);
        return analysis.insight();
    }

    List<ObservedWaiter> queueOf(Key key) {
        return analysis.queueOf(key);
    }
}
