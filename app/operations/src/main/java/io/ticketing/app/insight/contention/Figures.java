package io.ticketing.app.insight.contention;

import io.ticketing.app.insight.client.Subject;
import java.util.List;

/**
 * How contended a subject is, over one window. Durations are nanoseconds; percentiles are within a sixteenth of the true
 * value. Immutable.
 *
 * @param waiting who waits now: of a key as its state tells, of others as their events tell
 * @param longestSinceNanos local monotonic instant at which the longest of them began to wait; meaningless without any
 * @param waits how many waits ended, whether in a grant, a time-out or a lost connection
 * @param waitP50 of those waits; 0 without any, as with the next three
 * @param waitP99 likewise
 * @param holds how many holds ended
 * @param holdP50 of those holds
 * @param holdP99 likewise
 * @param timeOuts answers T
 * @param busy answers B
 * @param expiries holds that ended without a release
 * @param handOvers grants from the queue
 * @param seconds the time over which the counts were made
 * @param trend the most that waited at a time in each slot of the window, oldest first; slots before the first event that
 *     was seen are left out
 */
public record Figures(
        Subject subject,
        int waiting,
        long longestSinceNanos,
        long waits,
        long waitP50,
        long waitP99,
        long holds,
        long holdP50,
        long holdP99,
        long timeOuts,
        long busy,
        long expiries,
        long handOvers,
        double seconds,
        List<Integer> trend) {
    /** Whether there is anything to show. */
    public boolean isContended() {
        return waiting + waits + timeOuts + busy + expiries + handOvers > 0;
    }

    /** This count as a rate. */
    public double perSecond(long count) {
        return count / seconds;
    }
}
