package io.ticketing.app.console.views.cluster;

import io.ticketing.app.drills.faults.Injection;
import io.ticketing.app.drills.run.GrantGap;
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
        if (hitLeader || isNotable(outage)) {
            stored.add(outage);
        }
    }

    void dropBefore(long nanos) {
        Stream.of(measured, inferred, stored).forEach(all -> all.removeIf(each -> each.toNanos() < nanos));
    }

    /**
     * Returns the outages that a fault and its undoing caused. A short one counts only at the start of a fault of the
     * leader, where the drill's result will report it too.
     */
    Stream<Downtime> causedBy(Injection fault) {
        return Stream.concat(
                longestAfter(fault.atNanos()).filter(gap -> fault.onLeader() || isNotable(gap)),
                fault.undoneNanos().stream().boxed().flatMap(this::longestAfter).filter(OutageCandidates::isNotable));
    }

    private Stream<Downtime> longestAfter(long causeNanos) {
        return longest(new Downtime(Downtime.Kind.GRANT, causeNanos, causeNanos + GrantGap.EFFECT_NANOS)).stream();
    }

    private static boolean isNotable(Downtime gap) {
        return gap.nanos() > GrantGap.NOTABLE_NANOS;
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
