package io.ticketing.app.operations.analysis;

import io.ticketing.app.operations.state.Changes;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.Store;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

/**
 * Computes statistics from the updates of the console's state on a separate thread, and publishes the results several
 * times a second. The thread that updates the state only adds its changes to a bounded queue.
 */
public final class InsightFeed implements InsightSource, AutoCloseable {
    private static final int MAX_EVENTS = 50_000;
    private static final long MIN_INTERVAL_MILLIS = 250;
    private static final int PAUSE_FACTOR = 3;
    private static final long MAX_INTERVAL_NANOS = 2_000_000_000L;
    private static final long NANOS_PER_MILLI = 1_000_000L;

    private volatile InsightAndBacklog fed = new InsightAndBacklog(new Insight(), new EventBacklog(MAX_EVENTS));
    private final LongSupplier nanoTime;
    private final Store.Subscription subscription;
    private final Thread thread;
    private volatile InsightSnapshot newest = InsightSnapshot.NONE;
    private volatile InsightQuery query = InsightQuery.DEFAULT;
    private volatile boolean isLoadingHistory;

    /** The statistics, and the queue of state updates that have not been applied to them yet. */
    private record InsightAndBacklog(Insight insight, EventBacklog backlog) {}

    /**
     * Subscribes to the console's state and starts the thread that computes the statistics.
     *
     * @param nanoTime the monotonic clock that all times are taken from
     */
    public InsightFeed(Store store, LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.subscription = store.listen(this::onStep);
        this.thread = Thread.ofPlatform().name("console-insight").daemon().start(this::run);
    }

    private void onStep(ConsoleState state, Changes changes) {
        fed.backlog().add(state, changes);
    }

    /** Sets whether the server's history is being loaded. This method may be called from any thread. */
    public void setLoadingHistory(boolean isLoading) {
        isLoadingHistory = isLoading;
    }

    /**
     * Replaces the statistics with ones that include all live updates so far and also the server's older history. Call
     * this method on the thread that updates the console's state.
     */
    public void continueWith(Insight next) {
        fed = new InsightAndBacklog(next, new EventBacklog(MAX_EVENTS));
    }

    private void run() {
        long nextNanos = nanoTime.getAsLong();
        try {
            while (!Thread.currentThread().isInterrupted()) {
                InsightAndBacklog current = fed;
                Insight insight = current.insight();
                long leftMillis = (nextNanos - nanoTime.getAsLong()) / NANOS_PER_MILLI;
                if (leftMillis > 0) {
                    current.backlog()
                            .take(leftMillis)
                            .forEach(step -> insight.accept(step.state(), step.changes(), nanoTime.getAsLong()));
                } else {
                    nextNanos = publish(insight);
                }
            }
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        } finally {
            // If a bug ends this thread, the last snapshot must not be shown as current.
            subscription.close();
            newest = newest.interrupted();
        }
    }

    /**
     * Publishes the current statistics and returns the time at which the next ones are due. If very many keys make the
     * computation slow, it runs less often to leave time for the events.
     */
    private long publish(Insight insight) {
        long startNanos = nanoTime.getAsLong();
        insight.setLoadingHistory(isLoadingHistory);
        newest = insight.snapshot(query, startNanos);
        long endNanos = nanoTime.getAsLong();
        return endNanos
                + Math.clamp(
                        PAUSE_FACTOR * (endNanos - startNanos),
                        MIN_INTERVAL_MILLIS * NANOS_PER_MILLI,
                        MAX_INTERVAL_NANOS);
    }

    @Override
    public InsightSnapshot newest() {
        return newest;
    }

    @Override
    public synchronized void query(UnaryOperator<InsightQuery> change) {
        query = change.apply(query);
    }

    @Override
    public void close() {
        subscription.close();

        thread.interrupt();
    }
}
