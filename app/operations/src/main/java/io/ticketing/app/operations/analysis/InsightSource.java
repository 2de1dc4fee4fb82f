package io.ticketing.app.operations.analysis;

import java.util.function.UnaryOperator;

/** Gives views access to the latest statistics and findings. The methods are thread-safe and return at once. */
public interface InsightSource {
    /** Returns the latest snapshot. The same instance is returned until there is a newer one. */
    InsightSnapshot newest();

    /** Changes which statistics future snapshots contain. */
    void query(UnaryOperator<InsightQuery> change);
}
