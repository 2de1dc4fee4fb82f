package io.ticketing.app.drills.faults.clients;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Chooses the moments at which faults do the most harm, from a client's lease and the time that it usually works. */
final class FaultTiming {
    static final double MIDDLE = 0.5;
    static final Duration DEFAULT_DELAY = Duration.ofSeconds(2);
    /** How long a pause outlasts the lease, so that the next holder gets well into its own work. */
    static final Duration PAUSE_OVERHANG = Duration.ofSeconds(1);
    /** How long after a lease's end the next holder's grant has surely arrived. */
    static final Duration HANDOVER = Duration.ofMillis(250);

    /** How long after the end of its wait a client still accepts a reply. Our own client allows 5 s. */
    static final Duration CLIENT_GRACE = Duration.ofSeconds(4);

    /** How long after it was sent a signal has surely arrived. */
    static final Duration SIGNAL = Duration.ofMillis(250);

    /** How long a stall after a release waits for the next holder, who may ask only now and then. */
    static final Duration RIVAL_PATIENCE = Duration.ofSeconds(5);

    /** Even short work can take this much longer on a busy machine. */
    private static final Duration JITTER = Duration.ofMillis(500);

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
     * Returns how long the next holder gets for its work while its predecessor is stalled. It may block on a row that the
     * predecessor has changed. It must then still finish within its lease, because a rollback would hide its stale read.
     */
    static Duration turn(Optional<Duration> work, Duration lease) {
        Duration usual = intoWork(1, work, lease);
        return usual.plus(Collections.min(
                List.of(usual.dividedBy(2).plus(JITTER), lease.minus(usual).dividedBy(3))));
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
