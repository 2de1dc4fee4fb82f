package io.ticketing.app.console.views.cluster.nodes;

import io.ticketing.app.operations.analysis.health.NodeFact;
import io.ticketing.app.operations.columns.Column;
import io.ticketing.app.operations.columns.Columns;
import io.ticketing.app.operations.output.export.Cell;
import io.ticketing.app.operations.output.export.Sheet;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.observer.proto.Limits;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Welcome;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/** The columns of the node table. On the screen, each column has two lines that summarize several exported fields. */
final class NodeColumns extends Columns<NodeRow> {
    private final Map<String, BiFunction<NodeRow, Long, NodeCellText>> lines = new HashMap<>();

    NodeColumns() {
        NodeFormatter formatter = new NodeFormatter(texts());
        twoLines(
                        "NODE",
                        170,
                        (row, _) -> NodeCellText.of(
                                row.node().name(),
                                row.node().endpoint().client().toString()))
                .cutInMiddle()
                .essential();
        statisticsColumn("ROLE", 104, (row, _) -> formatter.role(row)).essential();
        statisticsColumn("LEADER", 104, formatter::leader);
        statisticsColumn("INDEX", 110, (row, _) -> formatter.index(row));
        twoLines("LAG", 154, (row, _) -> formatter.lag(row));
        statisticsColumn("LOAD", 112, (row, _) -> formatter.load(row.node())).optional();
        statisticsColumn("NETWORK", 104, (row, _) -> formatter.network(row.node()))
                .optional();
        twoLines("LINK", 150, (row, now) -> formatter.link(row, now)).cutAtEnd().essential();

        screenOrder("NODE", "ROLE", "LINK", "LAG", "INDEX", "LEADER");
        field("node", row -> new Cell.Text(row.node().name()));
        field("client", row -> new Cell.Text(row.node().endpoint().client().toString()));
        field("observer", row -> new Cell.Text(row.node().id().toString()));
        field("live", row -> new Cell.Flag(row.node().isLive()));
        field(
                "asOf",
                (row, now) ->
                        row.node().hasStatistics() ? now.time(row.node().facts().statisticsNanos()) : Cell.NOTHING);
        field("role", ifHasStatistics(row -> new Cell.Text(role(row))));
        field("leads", row -> new Cell.Flag(row.leads()));
        field("term", ifHasRaftState(row -> new Cell.Unsigned(row.node().term())));
        field("namesLeader", ifHasStatistics(row -> name(row.node().claimedLeader())));
        field("commitIndex", ifHasRaftState(statisticCell(NodeFigures::getCommitIndex)));
        field("appliedIndex", ifHasRaftState(statisticCell(NodeFigures::getAppliedIndex)));
        field("entriesBehind", row -> Cell.whole(row.behind()));
        field(
                "stateChecksum",
                ifHasRaftState(row -> Cell.unsigned(figuresOf(row).getStateChecksum())));
        field("stateDiffers", row -> new Cell.Flag(row.differs()));
        field("keys", statisticCell(NodeFigures::getKeys));
        field("held", statisticCell(NodeFigures::getHeld));
        field("waiters", statisticCell(NodeFigures::getWaiters));
        field("connections", statisticCell(NodeFigures::getConnections));
        field("uptimeMillis", statisticCell(NodeFigures::getUptimeMillis));
        field("heapUsedBytes", statisticCell(NodeFigures::getHeapUsedBytes));
        addHealthFields();
    }

    private void addHealthFields() {
        last("version", row -> Cell.text(welcomeOf(row).getServerVersion()));
        limit("keysLimit", Limits::getKeys);
        limit("waitersLimit", Limits::getWaiters);
        limit("connectionsLimit", Limits::getConnections);
        last("waitersPerKey", statisticCell(figures -> figures.getLimitUse().getWaitersPerKey()));
        limit("waitersPerKeyLimit", Limits::getWaitersPerKey);
        last("pipelined", statisticCell(figures -> figures.getLimitUse().getPipelinedPerConnection()));
        limit("pipelinedLimit", Limits::getPipelinedPerConnection);
        last("heapRetainedBytes", row -> ifPositive(figuresOf(row).getHeapRetainedBytes()));
        last("heapMaxBytes", row -> ifPositive(figuresOf(row).getHeapMaxBytes()));
        last("historyMillis", statisticCell(NodeFigures::getHistoryMillis));
        last(
                "historyLimitMillis",
                row -> ifPositive(welcomeOf(row).getHistorySettings().getAgeMillis()));
        reported(
                "diskFreeBytes",
                figures -> figures.getDisk().hasFreeBytes(),
                figures -> new Cell.Whole(figures.getDisk().getFreeBytes()));
        reported(
                "flushMillis",
                NodeFigures::hasDisk,
                figures -> new Cell.Whole(figures.getDisk().getFlushMillis()));
        reported(
                "certificateEnd",
                NodeFigures::hasCertificate,
                figures -> new Cell.Time(figures.getCertificate().getEndWallMillis()));
        last("warnings", row -> facts(row.health().warnings()));
        last("differences", row -> facts(row.health().differences()));
    }

    private void last(String name, Function<NodeRow, Cell> value) {
        field(name, value).exported(Sheet.Place.LAST);
    }

    private void limit(String name, ToIntFunction<Limits> limit) {
        last(name, row -> ifPositive(limit.applyAsInt(welcomeOf(row).getLimits())));
    }

    private void reported(String name, Predicate<NodeFigures> isReported, Function<NodeFigures, Cell> value) {
        last(name, row -> isReported.test(figuresOf(row)) ? value.apply(figuresOf(row)) : Cell.NOTHING);
    }

    private static Cell ifPositive(long number) {
        return number > 0 ? new Cell.Whole(number) : Cell.NOTHING;
    }

    private static Cell facts(List<NodeFact> facts) {
        return new Cell.Texts(facts.stream().map(NodeFact::name).toList());
    }

    private static Welcome welcomeOf(NodeRow row) {
        return row.node().facts().welcome();
    }

    /** Returns the content of the cell in the given column. */
    NodeCellText lines(String id, NodeRow row, long nowNanos) {
        return Objects.requireNonNull(lines.get(id)).apply(row, nowNanos);
    }

    private Column<NodeRow> twoLines(String id, double width, BiFunction<NodeRow, Long, NodeCellText> both) {
        lines.put(id, both);
        return shown(id, width, (row, now) -> both.apply(row, now).top());
    }

    private Column<NodeRow> statisticsColumn(String id, double width, BiFunction<NodeRow, Long, NodeCellText> both) {
        return twoLines(
                id,
                width,
                (row, now) -> row.node().hasStatistics()
                        ? both.apply(row, now)
                        : NodeCellText.of(texts().text("unknown"), ""));
    }

    private static NodeFigures figuresOf(NodeRow row) {
        return row.node().facts().figures();
    }

    private static String role(NodeRow row) {
        return figuresOf(row).getRole().name().replace("ROLE_", "");
    }

    private static Function<NodeRow, Cell> ifHasStatistics(Function<NodeRow, Cell> value) {
        return row -> row.node().hasStatistics() ? value.apply(row) : Cell.NOTHING;
    }

    private static Function<NodeRow, Cell> ifHasRaftState(Function<NodeRow, Cell> value) {
        return ifHasStatistics(row -> row.node().isRelay() ? Cell.NOTHING : value.apply(row));
    }

    private static Function<NodeRow, Cell> statisticCell(Function<NodeFigures, Number> value) {
        return ifHasStatistics(row -> new Cell.Whole(value.apply(figuresOf(row)).longValue()));
    }

    static Cell name(int slot) {
        return slot == NodeState.NO_SLOT ? Cell.NOTHING : new Cell.Text(NodeState.nameOf(slot));
    }
}
