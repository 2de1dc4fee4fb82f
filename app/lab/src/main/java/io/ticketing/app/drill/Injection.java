package io.ticketing.app.drill;

/**
 * The fault as it happened.
 *
 * @param slot the node that it was done to; -1 where nobody knows
 * @param atNanos when it began
 */
public record Injection(Fault fault, int slot, long atNanos) {}
