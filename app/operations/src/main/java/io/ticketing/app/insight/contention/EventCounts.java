package io.ticketing.app.insight.contention;

import io.ticketing.app.insight.client.Subject;
import io.ticketing.app.insight.series.Samples;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.protocol.MatrixRow;
import java.util.List;

/**
 * Counts events and their durations, either for one slot of a window or for a whole recording. This class is not
 * thread-safe.
 */
public final class EventCounts {
    private static final long NANOS_PER_MICRO = 1_000L;

    private final Samples waits = new Samples();
    private final Samples holds = new Samples();
    private long grants;
    private long handOvers;
    private long timeOuts;
    private long busy;
    private long expiries;
    private int mostWaiting;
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
                        handOvers += wasQueued ? 1 : 0;
                        yield wasQueued ? waits : null;
                    }
                    case TIMED_OUT -> {
                        timeOuts++;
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
        handOvers += other.handOvers;
        timeOuts += other.timeOuts;
        busy += other.busy;
        expiries += other.expiries;
    }

    void noteWaiting(int waiting) {
        mostWaiting = Math.max(mostWaiting, waiting);
    }

    /** Records that a wait, which has since ended, was in progress when this slot began. */
    void noteWaitingAtStart() {
        waitingAtStart++;
    }

    /**
     * Returns the peak number of waiters in this slot.
     *
     * @param openAtStart how many of the waits that are still in progress had begun before this slot
     */
    int mostWaiting(int openAtStart) {
        return Math.max(mostWaiting, waitingAtStart + openAtStart);
    }

    /** Returns how many grants went to a waiter. */
    public long handOvers() {
        return handOvers;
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
                timeOuts,
                busy,
                expiries,
                waits.count(),
                waits.percentile(50),
                waits.percentile(99),
                holds.count(),
                holds.percentile(50),
                holds.percentile(99));
    }

    Figures figures(Subject subject, int waiting, long longestSinceNanos, double seconds, List<Integer> trend) {
        return new Figures(
                subject,
                waiting,
                longestSinceNanos,
                waits.count(),
                waits.percentile(50) * NANOS_PER_MICRO,
                waits.percentile(99) * NANOS_PER_MICRO,
                holds.count(),
                holds.percentile(50) * NANOS_PER_MICRO,
                holds.percentile(99) * NANOS_PER_MICRO,
                timeOuts,
                busy,
                expiries,
                handOvers,
                seconds,
                trend);
    }
}
