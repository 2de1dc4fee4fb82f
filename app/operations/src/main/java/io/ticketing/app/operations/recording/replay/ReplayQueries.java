package io.ticketing.app.operations.recording.replay;

import io.ticketing.app.operations.analysis.InsightQuery;
import io.ticketing.app.operations.analysis.alarms.Threshold;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Holds what the views have asked a replay for: which statistics to compute and which alarm thresholds to watch. Both
 * stay the same when the replay jumps. This class is thread-safe.
 */
final class ReplayQueries {
    private volatile InsightQuery query = InsightQuery.DEFAULT;
    private volatile List<Threshold> thresholds = List.of();

    InsightQuery query() {
        return query;
    }

    synchronized void query(UnaryOperator<InsightQuery> change) {
        query = change.apply(query);
    }

    List<Threshold> thresholds() {
        return thresholds;
    }

    void watch(List<Threshold> next) {
        thresholds = List.copyOf(next);
    }
}
