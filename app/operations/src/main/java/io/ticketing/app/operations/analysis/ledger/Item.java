package io.ticketing.app.operations.analysis.ledger;

import java.util.Locale;

/** A quantity that a ledger keeps. Most are sums, and those come first. What is booked as a part counts for its whole too. */
public enum Item {
    GRANTS,
    /** Those of the grants that ended a wait. */
    HANDOVERS,
    /** Those of the handovers whose wait was normal for the key's use. */
    STANDBY_GRANTS,
    /** Requests that waited and timed out. */
    TIMEOUTS,
    /** The part of the time-outs that is normal for the key's use, such as those of a known leader's standbys. */
    EXPECTED_TIMEOUTS,
    /** The part of the time-outs that an outage, the wait after a crash or a possible first leader explains. */
    EXCUSED_TIMEOUTS,
    /** Those of the other time-outs whose client had just timed out on the same key, and so is in one long wait. */
    REPEATED_TIMEOUTS,
    BUSY,
    /** Requests that would not wait, and were refused at once. */
    REFUSED_TRIES,
    /** The part of the refused tries that came during the wait after a crash. */
    EXCUSED_TRIES,
    REFUSED_CONNECTIONS,
    /** Waits in a queue that have ended, for any reason. */
    WAITS,
    /** Waits that lasted long enough for a person to notice them. */
    DELAYS,
    /** The time that requests have spent in queues. */
    WAITED_NANOS,
    /** The part of that time for which no hold is blamed: that of standbys, and that of an outage. */
    EXCUSED_NANOS,
    /** The waiting that was charged to holds. */
    CAUSED_NANOS,
    /** The releases by holders, in time or late, that no outage can have delayed. */
    RELEASES,
    /** The duration of the holds that were released. */
    HELD_NANOS,
    /** Those of the releases that came close to the end of their lease. */
    TIGHT_RELEASES,
    /** Those of the releases that came after the end of their lease. */
    LATE_RELEASES,

    /** Those of the late releases whose key had been granted again. */
    OVERLAPS,
    EXPIRIES,
    /** Those of the expiries that are normal for their key's use. */
    INTENDED_EXPIRIES,
    /** The number of connections in use, multiplied by the time for which they were in use. */
    CONNECTION_NANOS,
    OBSERVED_NANOS,
    MOST_WAITERS(Kind.HIGHEST),
    LONGEST_WAIT_NANOS(Kind.HIGHEST),
    /** The longest of the holds that were released. */
    LONGEST_HOLD_NANOS(Kind.HIGHEST),
    LONGEST_OVERRUN_NANOS(Kind.HIGHEST),
    LONGEST_LEASE_NANOS(Kind.HIGHEST),
    SHORTEST_LEASE_NANOS(Kind.LOWEST);

    private final Kind kind;

    private enum Kind {
        SUM,
        HIGHEST,
        LOWEST
    }

    Item() {
        this(Kind.SUM);
    }

    Item(Kind kind) {
        this.kind = kind;
    }

    /** Journals keep this name, so an item that is renamed must go on returning its old one. */
    public String storedName() {
        return name().toLowerCase(Locale.ROOT);
    }

    boolean isSum() {
        return kind == Kind.SUM;
    }

    /** Combines two amounts of this item. An amount of 0 means that nothing was booked. */
    double combine(double one, double other) {
        if (kind == Kind.SUM || one == 0 || other == 0) {
            return one + other;
        }
        return (kind == Kind.HIGHEST) == (one > other) ? one : other;
    }
}
