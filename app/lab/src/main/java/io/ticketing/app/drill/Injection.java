package io.ticketing.app.drill;

/**
 * A fault that was injected.
 *
 * @param slot the slot of the affected node; -1 if it is unknown
 * @param atNanos when the fault began
 * @param onLeader whether that node was the leader
 */
public record Injection(Fault fault, int slot, long atNanos, boolean onLeader) {
    /** Describes a fault that was injected into the leader. */
    public Injection(Fault fault, int slot, long atNanos) {
        this(fault, slot, atNanos, true);
    }
}
