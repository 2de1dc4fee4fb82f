package io.ticketing.app.ui.nodes;

import io.ticketing.app.export.Cell;
import io.ticketing.app.export.Columns;
import io.ticketing.app.export.Instants;
import io.ticketing.app.export.Sheet;
import io.ticketing.app.state.LeaderChange;
import io.ticketing.app.state.NodeState;
import io.ticketing.app.state.ReplicaRow;
import io.ticketing.observer.proto.NodeFigures;
import java.util.List;
import java.util.function.Function;

/** Nodes, changes of leader and what differs between replicas, as tables to be exported. */
final class NodeSheets {
    private static final long NANOS_PER_MILLI = 1_000_000L;

    private NodeSheets() {}

    static Sheet<NodeRow> nodes(List<NodeRow> nodes, Instants now) {
        return new Columns<NodeRow>()
                .with("node", row -> new Cell.Text(row.node().name()))
                .with(
                        "client",
                        row -> new Cell.Text(row.node().endpoint().client().toString()))
                .with("observer", row -> new Cell.Text(row.node().id().toString()))
                .with("live", row -> new Cell.Flag(row.node().isLive()))
                .with("asOf", figures(row -> now.time(row.node().facts().figuresNanos())))
                .with("role", figures(row -> new Cell.Text(role(row))))
                .with("leads", row -> new Cell.Flag(row.leads()))
                .with("term", figures(row -> new Cell.Unsigned(row.node().term())))
                .with("namesLeader", figures(row -> name(row.node().claimedLeader())))
                .with("commitIndex", figure(NodeFigures::getCommitIndex))
                .with("appliedIndex", figure(NodeFigures::getAppliedIndex))
                .with("entriesBehind", row -> Cell.whole(row.behind()))
                .with("stateChecksum", figures(row -> Cell.unsigned(told(row).getStateChecksum())))
                .with("stateDiffers", row -> new Cell.Flag(row.differs()))
                .with("keys", figure(NodeFigures::getKeys))
                .with("held", figure(NodeFigures::getHeld))
                .with("waiters", figure(NodeFigures::getWaiters))
                .with("connections", figure(NodeFigures::getConnections))
                .with("uptimeMillis", figure(NodeFigures::getUptimeMillis))
                .with("heapUsedBytes", figure(NodeFigures::getHeapUsedBytes))
                .over(nodes);
    }

    private static NodeFigures told(NodeRow row) {
        return row.node().facts().figures();
    }

    private static String role(NodeRow row) {
        return told(row).getRole().name().replace("ROLE_", "");
    }

    private static Function<NodeRow, Cell> figures(Function<NodeRow, Cell> value) {
        return row -> row.node().hasFigures() ? value.apply(row) : Cell.NOTHING;
    }

    private static Function<NodeRow, Cell> figure(Function<NodeFigures, Number> value) {
        return figures(row -> new Cell.Whole(value.apply(told(row)).longValue()));
    }

    private static Cell name(int slot) {
        return slot == NodeState.NO_SLOT ? Cell.NOTHING : new Cell.Text(NodeState.nameOf(slot));
    }

    static Sheet<LeaderChange> changes(List<LeaderChange> changes) {
        return new Columns<LeaderChange>()
                .with("time", change -> new Cell.Time(change.wallMillis()))
                .with("from", change -> name(change.from()))
                .with("to", change -> name(change.to()))
                .with("term", change -> new Cell.Unsigned(change.term()))
                .with("withoutLeaderMillis", change -> new Cell.Whole(change.withoutNanos() / NANOS_PER_MILLI))
                .over(changes);
    }

    static Sheet<ReplicaRow> replica(List<ReplicaRow> rows) {
        return new Columns<ReplicaRow>()
                .with("key", row -> new Cell.Text(row.key().text()))
                .with("tokenAtFollower", row -> Cell.unsigned(row.here()))
                .with("tokenAtLeader", row -> Cell.unsigned(row.leader()))
                .with("difference", row -> new Cell.Text(row.difference().name()))
                .over(rows);
    }
}
