package io.ticketing.app.console.testing;

import io.ticketing.app.operations.analysis.InsightQuery;
import io.ticketing.app.operations.analysis.InsightSnapshot;
import io.ticketing.app.operations.analysis.InsightSource;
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
}
