package io.ticketing.app.operations.recording.history;

import io.ticketing.app.operations.analysis.Analysis;
import io.ticketing.app.operations.analysis.AnalysisRequest;
import io.ticketing.app.operations.state.Store;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Dates a store's waits from the server's history. A history can take seconds to read, so it is read only once, and only
 * if a wait needs it. A failed attempt is repeated after a pause, which doubles each time. Use this class on the store's thread.
 */
public final class HistoryOnDemand implements AutoCloseable {
    /** A download is work for the server, so a failed one is repeated only after a pause, which then doubles. */
    private static final long FIRST_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Store store;
    private final LongSupplier nanoTime;
    private final Predicate<Key> analysed;
    private @Nullable Backfill backfill;
    private Set<String> grantedHosts = Set.of();
    private boolean isPending;
    private long pauseNanos = FIRST_PAUSE_NANOS;
    private OptionalLong retryNanos = OptionalLong.empty();

    public HistoryOnDemand(Store store, LongSupplier nanoTime) {
        this(store, nanoTime, _ -> false);
    }

    /** Creates an instance that also finds the {@link #grantedHosts} of some keys. */
    public HistoryOnDemand(Store store, LongSupplier nanoTime, Predicate<Key> analysed) {
        this.analysed = analysed;
        this.nanoTime = nanoTime;
        this.store = store;
    }

    /** Starts to read the history if a key with waiters meets the condition. */
    public void readIf(Predicate<ReportedKey> needsHistory) {
        if (isDue() && store.keys().contended().values().stream().anyMatch(needsHistory)) {
            read();
        }
    }

    /** Starts to read the history, unless that has been done. */
    public void read() {
        if (isDue()) {
            close();
            retryNanos = OptionalLong.empty();
            isPending = true;
            backfill = new Backfill(
                    store,
                    () -> Analysis.ofAlarms(new AnalysisRequest(), Analysis::systemWallMillis, analysed),
                    this::onOutcome);
        }
    }

    private boolean isDue() {
        return backfill == null || (retryNanos.isPresent() && nanoTime.getAsLong() - retryNanos.getAsLong() >= 0);
    }

    private void onOutcome(HistoryOutcome outcome) {
        isPending = outcome.isPending();
        if (outcome instanceof HistoryOutcome.Read(Analysis analysis)) {
            grantedHosts = analysis.grantedHosts();
        }
        if (outcome instanceof HistoryOutcome.Failed || outcome instanceof HistoryOutcome.Abandoned) {
            retryNanos = OptionalLong.of(nanoTime.getAsLong() + pauseNanos);
            pauseNanos *= 2;
        }
    }

    /** Returns the hosts to which the history has granted one of the analysed keys, once it has been read. */
    public Set<String> grantedHosts() {
        return grantedHosts;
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
