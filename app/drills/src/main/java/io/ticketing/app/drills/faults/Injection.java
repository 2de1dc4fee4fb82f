package io.ticketing.app.drills.faults;

import java.util.OptionalLong;

/**
 * A fault that was injected.
 *
 * @param slot the slot of the affected node; -1 if it is unknown
 * @param atNanos when the fault began
 * @param onLeader whether that node was the leader
 * @param undoneNanos when the fault was undone; empty if it was not, and in results of earlier releases
 */
public record Injection(Fault fault, int slot, long atNanos, boolean onLeader, OptionalLong undoneNanos) {
    /** Describes a fault that has just begun. */
    public Injection(Fault fault, int slot, long atNanos, boolean onLeader) {
        this(fault, slot, atNanos, onLeader, OptionalLong.empty());
    }

    /** Describes a fault that has just begun on the leader. */
    public Injection(Fault fault, int slot, long atNanos) {
        this(fault, slot, atNanos, true);
    }

    /** Returns a copy that was undone at this instant. */
    public Injection undoneAt(long nanos) {
        return new Injection(fault, slot, atNanos, onLeader, OptionalLong.of(nanos));
    }

    /** Returns whether the fault has yet to be undone. A transfer of leadership needs no undoing. */
    public boolean lasts() {
        return fault.isUndone() && undoneNanos.isEmpty();
    }
}
