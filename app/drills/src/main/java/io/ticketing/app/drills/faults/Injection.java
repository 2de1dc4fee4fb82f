package io.ticketing.app.drills.faults;

import java.time.Duration;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * A fault that was injected. It is stored as part of a drill's result.
 *
 * @param slot the slot of the affected node; -1 if it is unknown
 * @param atNanos when the fault began
 * @param onLeader whether that node was the leader
 * @param undoneNanos when the fault was undone; empty if it was not, and in results of earlier releases
 * @param peer the slot at the other end of a cut link, which was not the leader
 * @param delayMillis the delay of a slow network in each direction
 */
public record Injection(
        Fault fault,
        int slot,
        long atNanos,
        boolean onLeader,
        OptionalLong undoneNanos,
        OptionalInt peer,
        OptionalLong delayMillis) {

    /** Describes a fault of one node that has just begun. */
    public Injection(Fault fault, int slot, long atNanos, boolean onLeader) {
        this(fault, slot, atNanos, onLeader, OptionalLong.empty(), OptionalInt.empty(), OptionalLong.empty());
    }

    /** Describes a fault that has just begun on the leader. */
    public Injection(Fault fault, int slot, long atNanos) {
        this(fault, slot, atNanos, true);
    }

    /** Describes a fault that has just begun while the node at {@code leaderSlot} led. */
    public static Injection of(PlacedFault placed, long atNanos, int leaderSlot) {
        boolean onLeader = placed.hits(leaderSlot);
        int slot = onLeader ? leaderSlot : placed.slot();
        return new Injection(
                placed.fault(),
                slot,
                atNanos,
                onLeader,
                OptionalLong.empty(),
                placed.link().stream().mapToInt(link -> link.other(slot)).findFirst(),
                placed.delay().stream().mapToLong(Duration::toMillis).findFirst());
    }

    public PlacedFault placed() {
        return new PlacedFault(
                fault,
                slot,
                peer,
                delayMillis.stream().mapToObj(Duration::ofMillis).findFirst());
    }

    /** Returns a copy that was undone at this instant. */
    public Injection undoneAt(long nanos) {
        return new Injection(fault, slot, atNanos, onLeader, OptionalLong.of(nanos), peer, delayMillis);
    }

    /** Returns whether the fault has yet to be undone. A transfer of leadership needs no undoing. */
    public boolean lasts() {
        return fault.isUndone() && undoneNanos.isEmpty();
    }
}
