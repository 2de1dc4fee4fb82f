package io.ticketing.app.insight.locks;

/**
 * How much is kept.
 *
 * @param keys that have figures
 * @param others owners that have figures, and as many connections and addresses
 * @param waits that are followed at a time
 * @param holds that are followed at a time
 * @param bars of ended holds and waits
 * @param focusBars of those, of the subject that is looked at
 */
public record Limits(int keys, int others, int waits, int holds, int bars, int focusBars) {
    /** Some 200 MB when all of it is in use, a tenth of that under a usual load. */
    public static final Limits USUAL = new Limits(1_000, 300, 20_000, 150_000, 150_000, 10_000);
}
