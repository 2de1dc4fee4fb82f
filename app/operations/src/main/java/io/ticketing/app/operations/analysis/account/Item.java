package io.ticketing.app.operations.analysis.account;

/** A quantity that the account sums up. */
public enum Item {
    GRANTS,
    /** Those of the grants that ended a wait which is normal for the key's use. They are booked only for the whole server. */
    STANDBY_GRANTS,
    /** Time-outs of requests that were willing to wait. */
    TIMEOUTS,
    BUSY,
    /** Refusals that their clients expect, such as those of tries without waiting or of a leader's standbys. */
    REFUSED_TRIES,
    REFUSED_CONNECTIONS,
    /** Waits that lasted long enough for a person to notice them. */
    DELAYS,
    /** The time that requests have waited, without the waits that are normal for their key's use. */
    WAITED_NANOS,
    /** The waiting that was charged to holds. */
    CAUSED_NANOS,
    RELEASES,
    /** The duration of the holds that were released. */
    HELD_NANOS,
    EXPIRIES,
    /** The number of connections in use, multiplied by the time for which they were in use. */
    CONNECTION_NANOS,
    OBSERVED_NANOS
}
