package io.ticketing.app.insight;

import io.ticketing.app.state.Changes;
import io.ticketing.observer.ObservedWaiter;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * What can be said of changes that are replayed, worked out by the thread that replays them and by its clock, so that nothing
 * is left out however fast they come.
 */
public final class SteppedInsights implements Insights {
    private static final long SECOND = 1_000_000_000L;

    private final Insight insight = new Insight(Limits.USUAL);
    private volatile InsightSnapshot newest = InsightSnapshot.NONE;
    private volatile InsightQuery look = InsightQuery.FIRST;
    private long passedNanos;

    /** Nothing was seen yet. */
    public SteppedInsights() {}

    /** Takes what a step changed, at this instant. */
    public void accept(Changes changes, long nowNanos) {
        insight.accept(changes, nowNanos);
        if (Math.abs(nowNanos - passedNanos) >= SECOND) {
            passedNanos = nowNanos;
            insight.pass(nowNanos);
        }
    }

    /** Whether the server was heard at this instant; on the thread that calls {@link #accept}. */
    public void link(boolean isHeard, long nowNanos) {
        insight.link(isHeard, nowNanos);
    }

    /** Works out what can be said at this instant; on the thread that calls {@link #accept}. */
    public void refresh(long nowNanos) {
        newest = insight.snapshot(look, nowNanos);
    }

    /** Who waits for this key, in order, as far as events have told; on the thread that calls {@link #accept}. */
    public List<ObservedWaiter> queueOf(Key key) {
        return insight.queueOf(key);
    }

    @Override
    public InsightSnapshot newest() {
        return newest;
    }

    @Override
    public synchronized void look(UnaryOperator<InsightQuery> change) {
        look = change.apply(look);
    }
}
