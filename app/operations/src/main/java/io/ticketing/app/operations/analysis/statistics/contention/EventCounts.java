package io.ticketing.app.operations.analysis.statistics.contention;

import io.ticketing.app.operations.analysis.series.Samples;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import java.util.List;

/**
 * Counts events and their durations, either for one interval of a sliding window or for a whole recording. This class
 * is not thread-safe.
 */
public final class EventCounts {
    private static final long NANOS_PER_MICRO = 1_000L;

    private final Samples waits = new Samples();
    private final Samples holds = new Samples();
    private long grants;
    private long handovers;
    private long timeouts;
    private long busy;
    private long expiries;
    private int peakWaiting;
    private int waitingAtStart;

    /**
     * Counts an event. A request that was answered at once is not counted as a wait.
     *
     * @param duration the duration of the wait or hold that the event ends: in milliseconds for {@link #totals}, and in
     *     microseconds for the statistics of a window
     */
    public void add(ReportedEvent event, long duration) {
        boolean wasQueued = event.row() == MatrixRow.A4;
        Samples ended =
                switch (event.kind()) {
                    case GRANTED -> {
                        grants++;
                        handovers += wasQueued ? 1 : 0;
                        yield wasQueued ? waits : null;
                    }
                    case TIMED_OUT -> {
                        timeouts++;
                        yield wasQueued ? waits : null;
                    }
                    case BUSY -> {
                        busy++;
                        yield null;
                    }
                    case EXPIRED -> {
                        expiries++;
                        yield holds;
                    }
                    case WAITER_DROPPED -> waits;
                    case RELEASED -> holds;
                    case ACQUIRE_REQUESTED, RELEASE_REQUESTED, QUEUED, NOT_CURRENT, GRANT_RETURNED -> null;
                };
        if (ended != null) {
            ended.add(duration);
        }
    }

    void add(EventCounts other) {
        waits.add(other.waits);
        holds.add(other.holds);
        grants += other.grants;
        handovers += other.handovers;
        timeouts += other.timeouts;
        busy += other.busy;
        expiries += other.expiries;
    }

    void noteWaiting(int waiting) {
        peakWaiting = Math.max(peakWaiting, waiting);
    }

    /**
     * Records that a wait, which has since ended, was in progress at the start of the interval that this object counts.
     */
    void noteWaitingAtStart() {
        waitingAtStart++;
    }

    /**
     * Returns the peak number of waiters in the interval that this object counts.
     *
     * @param openAtStart how many of the waits that are still in progress had begun before the interval
     */
    int peakWaiting(int openAtStart) {
        return Math.max(peakWaiting, waitingAtStart + openAtStart);
    }

    /** Returns how many grants went to a waiter. */
    public long handovers() {
        return handovers;
    }

    /** Returns the durations of the waits that ended. */
    public Samples waits() {
        return waits;
    }

    /** Returns the durations of the holds that ended. */
    public Samples holds() {
        return holds;
    }

    /** Returns the counts as the totals of a recording. */
    public Totals totals() {
        return new Totals(
                grants,
                timeouts,
                busy,
                expiries,
                waits.count(),
                waits.percentile(50),
                waits.percentile(99),
                holds.count(),
                holds.percentile(50),
                holds.percentile(99));
    }

    ContentionStatistics statistics(Key key, int waiting, long longestSinceNanos, double seconds, List<Integer> trend) {
        return new ContentionStatistics(
                key,
                waiting,
                longestSinceNanos,
                waits.count(),
                waits.percentile(50) * NANOS_PER_MICRO,
                waits.percentile(99) * NANOS_PER_MICRO,
                holds.count(),
                holds.percentile(50) * NANOS_PER_MICRO,
                holds.percentile(99) * NANOS_PER_MICRO,
                timeouts,
                busy,
                expiries,
                handovers,
                seconds,
                trend);
    }
}
