package io.ticketing.server.raft;

/**
 * A problem with a node or its cluster.
 *
 * @param subject identifies the problem for as long as it lasts, while the numbers in the message may change
 * @param isUnready whether the problem makes this node unusable for clients
 * @param sentence a message for the operator that includes what to do
 */
public record HealthProblem(String subject, boolean isUnready, String sentence) {}
