package io.ticketing.app.operations.analysis.usage;

import java.util.concurrent.TimeUnit;

/**
 * Notices when holds keep contradicting what is known of their use. That is lasting trouble or a changed application, and
 * the traffic cannot tell which. One hold is never enough, however long it hangs. This class is not thread-safe.
 */
final class Doubt {
    private static final int ENDS = 3;
    private static final int SECONDS_WITH_GRANTS = 10;

    // These count from the last hold that ended as usual.
    private long grants;
    private long ends;
    private long secondsWithGrants;
    private long firstGrantNanos;
    private long lastGrantSecond = Long.MIN_VALUE;
    private long sinceNanos = Long.MAX_VALUE;

    /**
     * Records a grant.
     *
     * @param dueNanos the time within which some hold should be released, or {@link Long#MAX_VALUE} if none need be
     */
    void granted(long dueNanos, long atNanos) {
        firstGrantNanos = grants++ == 0 ? atNanos : firstGrantNanos;
        long second = TimeUnit.NANOSECONDS.toSeconds(atNanos);
        secondsWithGrants += second == lastGrantSecond ? 0 : 1;
        lastGrantSecond = second;
        if (secondsWithGrants >= SECONDS_WITH_GRANTS && atNanos - firstGrantNanos > dueNanos) {
            raise(atNanos);
        }
    }

    void ended(boolean asUsual, long atNanos) {
        if (asUsual) {
            grants = 0;
            ends = 0;
            secondsWithGrants = 0;
            sinceNanos = Long.MAX_VALUE;
        } else if (++ends >= ENDS && 2 * ends > grants) {
            raise(atNanos);
        }
    }

    void raise(long atNanos) {
        sinceNanos = Math.min(sinceNanos, atNanos);
    }

    boolean exists() {
        return sinceNanos != Long.MAX_VALUE;
    }

    /** Returns for how long the doubt has existed, which is 0 only if there is none. */
    long ageAt(long nowNanos) {
        return exists() ? Math.max(1, nowNanos - sinceNanos) : 0;
    }

    void merge(Doubt other) {
        raise(other.sinceNanos);
    }
}
