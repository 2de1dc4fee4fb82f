package io.ticketing.app.operations.analysis.nodes;

import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.ClusterObservations;
import io.ticketing.app.operations.state.Nodes;
import io.ticketing.app.operations.state.Steps;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.NodeFigures;

/** Builds the state of a three-node cluster from one report of each node. */
public final class ReportedCluster {
    private static final long NOW_NANOS = 100_000_000_000L;

    private ReportedCluster() {}

    /** The nodes after the last report are lost. */
    public static Nodes of(NodeFigures.Builder... reports) {
        Steps steps = new Steps(() -> NOW_NANOS);
        steps.reduce(new Action.TargetChosen(ClusterObservations.cluster(), false));
        for (int slot = 0; slot < 3; slot++) {
            send(steps, slot, ClusterObservations.connected(slot));
            send(
                    steps,
                    slot,
                    slot < reports.length
                            ? ClusterObservations.statisticsSignal(reports[slot], NOW_NANOS)
                            : ClusterObservations.lost(slot, NOW_NANOS));
        }
        return steps.state().nodes();
    }

    private static void send(Steps steps, int slot, Signal signal) {
        steps.reduce(new Action.Observed(ClusterObservations.cluster(), ClusterObservations.observer(slot), signal));
    }
}
