package io.ticketing.app.drill;

/**
 * The fault as it happened.
 *
 * @param slot the node that it was done to; -1 where nobody knows
 * @param atNanos when it began
 * @param onLeader whether that node led
 */
public record Injection(Fault fault, int slot, long atNanos, boolean onLeader) {
    /** Done to the leader. */
    public Injection(Fault fault, int slot, long atNanos) {
        this(fault, slot, atNanos, true);
    }
}
