package io.ticketing.app.insight;

import java.util.function.UnaryOperator;

/** What views see of it. Safe for any thread; returns at once. */
public interface Insights {
    /** The newest snapshot; the same object until there is a newer one. */
    InsightSnapshot newest();

    /** Changes what snapshots answer from now on. */
    void query(UnaryOperator<InsightQuery> change);
}
