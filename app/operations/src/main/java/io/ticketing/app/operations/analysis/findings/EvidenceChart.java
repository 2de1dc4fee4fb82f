package io.ticketing.app.operations.analysis.findings;

import io.ticketing.app.operations.analysis.series.Series;
import java.util.OptionalDouble;

/**
 * A chart of the metric that best illustrates a finding. It covers the minutes before now, or before the problem ended.
 * Instances are immutable.
 *
 * @param reference a level to draw as a line: the lease, a limit, or the size of a majority
 */
public record EvidenceChart(Metric metric, Series series, OptionalDouble reference) {
    /** The quantity that a chart shows. */
    public enum Metric {
        /** The number of requests in the affected queues. */
        WAITERS,
        /** The number of T (timeout) and B (busy) replies per second. */
        REFUSALS,
        /** The number of acquires per second. */
        REQUESTS,
        /** The number of keys that have a holder. */
        HELD_KEYS,
        /**
         * The longest hold that was released in each interval of the chart, in seconds. Intervals without a release are
         * NaN, so bars suit this metric better than a line.
         */
        HOLD_SECONDS,
        /** The longest wait, in seconds. */
        WAIT_SECONDS,
        /** The number of nodes that respond to this program. A single server counts as one node. */
        NODES
    }

    /** Returns this chart without its last slot, which is incomplete. */
    public EvidenceChart withoutLastSlot() {
        return new EvidenceChart(
                metric, series.completeAt(series.nanosAt(series.values().size() - 1)), reference);
    }

    public EvidenceChart(Metric metric, Series series) {
        this(metric, series, OptionalDouble.empty());
    }
}
