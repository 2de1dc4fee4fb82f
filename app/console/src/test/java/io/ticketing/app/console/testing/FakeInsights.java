package io.ticketing.app.console.testing;

import io.ticketing.app.operations.analysis.InsightQuery;
import io.ticketing.app.operations.analysis.InsightSnapshot;
import io.ticketing.app.operations.analysis.InsightSource;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.analysis.statistics.contention.ContentionStatistics;
import io.ticketing.app.operations.analysis.usage.KeyProfile;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** A fake source of statistics, which returns the snapshot that a test has set. */
public final class FakeInsights implements InsightSource {
    private InsightSnapshot newest = InsightSnapshot.NONE;
    private InsightQuery query = InsightQuery.DEFAULT;

    @Override
    public InsightSnapshot newest() {
        return newest;
    }

    @Override
    public void query(UnaryOperator<InsightQuery> change) {
        query = change.apply(query);
    }

    public InsightQuery query() {
        return query;
    }

    public void setSnapshot(InsightSnapshot snapshot) {
        newest = snapshot;
    }

    /** Returns a snapshot that contains only the given statistics. */
    public static InsightSnapshot withStatistics(long now, TimeWindow window, ContentionStatistics... figures) {
        InsightSnapshot none = InsightSnapshot.NONE;
        return new InsightSnapshot(
                now,
                now,
                InsightQuery.DEFAULT.withWindow(window),
                List.of(figures),
                1,
                0,
                none.leftOut(),
                none.graph(),
                none.fairness(),
                none.timeline(),
                none.blockers(),
                none.activity(),
                none.heatMap(),
                none.queue(),
                none.patterns(),
                List.of(),
                KeyProfile.UNKNOWN,
                Map.of(),
                none.diagnosis());
    }
}
