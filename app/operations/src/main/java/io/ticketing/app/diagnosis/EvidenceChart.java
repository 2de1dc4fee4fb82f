package io.ticketing.app.diagnosis;

import io.ticketing.app.insight.series.Series;
import java.util.List;
import java.util.OptionalDouble;

/**
 * The figure that shows a finding best, over the minutes up to now or up to the finding's end. Immutable.
 *
 * @param reference a level to draw as a line: the lease, a limit, or the size of a majority
 */
public record EvidenceChart(Metric metric, Series series, OptionalDouble reference) {
    /** What a chart shows. */
    public enum Metric {
        /** Requests in the queues concerned. */
        WAITERS,
        /** Answers T and B a second. */
        REFUSALS,
        /** Keys with a holder. */
        HELD_KEYS,
        /** The longest hold that was released in each slot, in seconds. Slots without a release are NaN, so it is best drawn as bars. */
        HOLD_SECONDS,
        /** The longest wait, in seconds. */
        WAIT_SECONDS,
        /** Nodes, or the single server, that answer the observer. */
        NODES
    }

    /** A finding's chart is drawn a moment after its end, when the last slot has been counted beyond that end. */
    EvidenceChart withoutLastSlot() {
        List<Double> values = series.values();
        return new EvidenceChart(
                metric,
                new Series(series.fromNanos(), series.slotNanos(), values.subList(0, Math.max(0, values.size() - 1))),
                reference);
    }

    EvidenceChart(Metric metric, Series series) {
        this(metric, series, OptionalDouble.empty());
    }
}
