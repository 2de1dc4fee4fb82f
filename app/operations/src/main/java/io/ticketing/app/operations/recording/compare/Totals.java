package io.ticketing.app.operations.recording.compare;

/**
 * The totals of a whole recording, for one key or for all keys. Durations are in milliseconds. Percentiles are within a
 * sixteenth of the true value, and 0 if there are no samples. The components are the JSON fields of {@code replay
 * --compare}. Instances are immutable.
 *
 * @param grants the number of grants
 * @param timeOuts the number of T (timeout) replies
 * @param busy the number of B (busy) replies
 * @param expiries the number of holds that ended without a release
 * @param waits the number of waits in a queue that ended, for any reason
 * @param holds the number of holds that ended, for any reason
 */
public record Totals(
        long grants,
        long timeOuts,
        long busy,
        long expiries,
        long waits,
        long waitP50Millis,
        long waitP99Millis,
        long holds,
        long holdP50Millis,
        long holdP99Millis) {
    /** The totals when there were no events. */
    public static final Totals NONE = new Totals(0, 0, 0, 0, 0, 0, 0, 0, 0, 0);
}
