package io.ticketing.app.drills.faults.clients;

import java.time.Duration;
import java.util.Optional;

/** Chooses the moments at which faults do the most harm, from a client's lease and the time that it usually works. */
final class FaultTiming {
    static final double MIDDLE = 0.5;
    static final Duration DEFAULT_DELAY = Duration.ofSeconds(2);
    /** How long a pause outlasts the lease, so that the next holder gets well into its own work. */
    static final Duration PAUSE_OVERHANG = Duration.ofSeconds(1);
    /** How long after a lease's end the next holder's grant has surely arrived. */
    static final Duration HANDOVER = Duration.ofMillis(250);

    /** Shorter work cannot be aimed at the end of a lease, which the relay only knows roughly. */
    private static final Duration MIN_AIMABLE_WORK = Duration.ofMillis(250);

    private static final Duration UNKNOWN_WORK = Duration.ofMillis(40);

    private FaultTiming() {}

    /** Returns the time from a grant until this share of the work is done. Work is taken to end with its lease. */
    static Duration intoWork(double share, Optional<Duration> work, Duration lease) {
        Duration usual = work.orElse(UNKNOWN_WORK);
        return Duration.ofNanos(Math.round(share * Math.min(usual.toNanos(), lease.toNanos())));
    }

    /**
     * Returns for how long to hold back a grant so that two holders overlap. Long work starts so late that the lease ends
     * in its middle. Short work starts after the lease, together with the next holder's.
     */
    static Duration holdBack(Optional<Duration> work, Duration lease) {
        return work.filter(usual -> usual.compareTo(MIN_AIMABLE_WORK) >= 0).isPresent()
                ? lease.minus(intoWork(MIDDLE, work, lease))
                : lease.plus(HANDOVER);
    }
}
