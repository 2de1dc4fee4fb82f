package io.ticketing.app.insight.contention;

/**
 * What happened to a key, or to all, over a whole recording. Durations are milliseconds; percentiles are within a sixteenth of
 * the true value, and 0 where nothing was counted. Immutable. Its components are the JSON fields of {@code replay --compare}.
 *
 * @param grants locks that were granted
 * @param timeOuts answers T
 * @param busy answers B
 * @param expiries holds that ended without a release
 * @param waits waits in a queue that ended, however they did
 * @param holds holds that ended, however they did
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
    /** Nothing happened. */
    public static final Totals NONE = new Totals(0, 0, 0, 0, 0, 0, 0, 0, 0, 0);
}
