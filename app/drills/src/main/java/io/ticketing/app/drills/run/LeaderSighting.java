package io.ticketing.app.drills.run;

/**
 * The first sign that a node has become the leader.
 *
 * @param slot the node's index in the cluster
 */
public record LeaderSighting(int slot, long atNanos) {}
