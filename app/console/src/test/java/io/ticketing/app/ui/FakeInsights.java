package io.ticketing.app.ui;

import io.ticketing.app.insight.InsightQuery;
import io.ticketing.app.insight.InsightSnapshot;
import io.ticketing.app.insight.Insights;
import io.ticketing.app.insight.client.Grouping;
import io.ticketing.app.insight.contention.Figures;
import io.ticketing.app.insight.series.TimeWindow;
import java.util.List;
import java.util.function.UnaryOperator;

/** Returns the snapshot that a test has set. */
public final class FakeInsights implements Insights {
    private InsightSnapshot newest = InsightSnapshot.NONE;
    private InsightQuery query = InsightQuery.FIRST;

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

    public void say(InsightSnapshot snapshot) {
        newest = snapshot;
    }

    /** Returns a snapshot that contains only the given statistics. */
    public static InsightSnapshot figures(long now, Grouping grouping, TimeWindow window, Figures... figures) {
        InsightSnapshot none = InsightSnapshot.NONE;
        return new InsightSnapshot(
                now,
                now,
                InsightQuery.FIRST.by(grouping).over(window),
                List.of(figures),
                1,
                0,
                none.leftOut(),
                none.graph(),
                none.fairness(),
                none.timeLine(),
                none.blockers(),
                none.activity(),
                none.heatMap(),
                none.queue(),
                none.patterns(),
                none.diagnosis());
    }
}
