package io.ticketing.server.raft;

/**
 * Something that is wrong with a node or its cluster.
 *
 * @param subject the same for as long as it lasts, while figures in the sentence change
 * @param isUnready whether this node is of no use to clients because of it
 * @param sentence for people, with the next move
 */
public record HealthProblem(String subject, boolean isUnready, String sentence) {}
