package io.ticketing.app.operations.analysis.findings.checks;

import io.ticketing.app.operations.analysis.findings.EvidenceChart;
import io.ticketing.app.operations.analysis.series.Series;
import io.ticketing.app.operations.analysis.series.SlidingWindow;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.app.operations.state.Nodes;
import java.util.OptionalDouble;

/** Counts the nodes that answer this program, for the chart of a finding. */
final class AnsweringNodes {
    private static final int SLOTS = 60;
    private static final TimeWindow WINDOW = TimeWindow.FIVE_MINUTES;

    private final SlidingWindow<double[]> answering =
            new SlidingWindow<>(WINDOW.nanos(), SLOTS, () -> new double[] {Double.NaN});

    void update(Nodes nodes, long nowNanos) {
        if (nodes.all().stream().noneMatch(NodeState::lacksHistory)) {
            answering.at(nowNanos)[0] =
                    (double) nodes.all().stream().filter(NodeState::isReachable).count();
        }
    }

    static int majority(Nodes nodes) {
        return nodes.all().size() / 2 + 1;
    }

    EvidenceChart chart(Nodes nodes, long nowNanos) {
        return new EvidenceChart(
                EvidenceChart.Metric.NODES,
                new Series(
                        answering.beginNanos(nowNanos),
                        WINDOW.nanos() / SLOTS,
                        answering.upTo(nowNanos).stream().map(slot -> slot[0]).toList()),
                nodes.isCluster() ? OptionalDouble.of(majority(nodes)) : OptionalDouble.empty());
    }
}
