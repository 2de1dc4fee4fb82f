package io.ticketing.app.ui.cluster;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Holds the periods without a grant, and selects those that are outages. A period is an outage only if a leader
 * change, a fault or the undoing of a fault explains it, so a lull on a busy machine is none. Times come from the local
 * monotonic clock.
 */
final class OutageCandidates {
    /** A shorter period is an outage only if the leader changed during it. */
    static final long PAUSE_NANOS = 400_000_000L;

    /** How long a fault, or its undoing, may take to stop the grants. */
    private static final long EFFECT_NANOS = 1_000_000_000L;

    /** The periods that the console's own clients measured. They replace the inferred ones that they overlap. */
    private final List<Downtime> measured = new ArrayList<>();

    /** The periods between the grants in the leaders' events. */
    private final List<Downtime> inferred = new ArrayList<>();

    /** The outages of stored results, which need no other explanation. */
    private final List<Downtime> stored = new ArrayList<>();

    void addInferred(Downtime pause) {
        if (measured.stream().noneMatch(pause::overlaps)) {
            inferred.add(pause);
        }
    }

    /** Adds a period that the console's clients measured, unless it is already known. */
    void addMeasured(Downtime gap) {
        if (measured.stream().noneMatch(gap::overlaps)) {
            inferred.removeIf(gap::overlaps);
            measured.add(gap);
        }
    }

    /**
     * Adds the outage of a drill's result, which replaces every other measurement of that period.
     *
     * @param hitLeader whether a fault of the drill hit the leader; a short pause is no outage otherwise
     */
    void addStored(Downtime outage, boolean hitLeader) {
        measured.removeIf(outage::overlaps);
        addMeasured(outage);
        if (hitLeader || outage.nanos() > PAUSE_NANOS) {
            stored.add(outage);
        }
    }

    void dropBefore(long nanos) {
        Stream.of(measured, inferred, stored).forEach(all -> all.removeIf(each -> each.toNanos() < nanos));
    }

    /** Returns the outage that a fault, or its undoing, caused at this instant. */
    Optional<Downtime> causedAt(long nanos) {
        return longest(new Downtime(Downtime.Kind.GRANT, nanos, nanos + EFFECT_NANOS))
                .filter(outage -> outage.nanos() > PAUSE_NANOS);
    }

    List<Downtime> stored() {
        return stored;
    }

    /** Returns the longest period without a grant that overlaps this window. */
    Optional<Downtime> longest(Downtime window) {
        return Stream.concat(measured.stream(), inferred.stream())
                .filter(window::overlaps)
                .max(Comparator.comparingLong(Downtime::nanos));
    }
}
