package io.ticketing.app.operations.recording.history;

import io.ticketing.app.operations.analysis.Analysis;
import io.ticketing.app.operations.analysis.AnalysisRequest;
import io.ticketing.app.operations.state.Store;
import io.ticketing.observer.ReportedKey;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Dates a store's waits from the server's history. A history can take seconds to read, so it is read only once, and only
 * if a wait needs it. Use this class on the store's thread.
 */
public final class HistoryOnDemand implements AutoCloseable {
    private final Store store;
    private @Nullable Backfill backfill;
    private boolean isPending;

    public HistoryOnDemand(Store store) {
        this.store = store;
    }

    /** Starts to read the history if a key with waiters meets the condition. */
    public void readIf(Predicate<ReportedKey> needsHistory) {
        if (backfill == null && store.keys().contended().values().stream().anyMatch(needsHistory)) {
            isPending = true;
            backfill = new Backfill(
                    store,
                    () -> Analysis.ofAlarms(new AnalysisRequest(), Analysis::systemWallMillis, _ -> false),
                    outcome -> isPending = outcome.isPending());
        }
    }

    public boolean isPending() {
        return isPending;
    }

    @Override
    public void close() {
        if (backfill != null) {
            backfill.close();
        }
    }
}
