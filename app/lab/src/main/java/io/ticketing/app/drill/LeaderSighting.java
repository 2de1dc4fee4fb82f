package io.ticketing.app.drill;

/**
 * The first report from a node that it is the leader in this term.
 *
 * @param slot the node's index in the cluster
 */
public record LeaderSighting(int slot, long term, long atNanos) {}
