package io.ticketing.app.drills.run;

/**
 * A period in which a node kept reporting the same role. Between its spans, a node was down, paused or silent.
 *
 * @param node the node's index in the cluster
 */
public record RoleSpan(int node, NodeRole role, long fromNanos, long toNanos) {}
