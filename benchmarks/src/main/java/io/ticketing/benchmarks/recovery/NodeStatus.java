package io.ticketing.benchmarks.recovery;

/**
 * What a node reports about itself.
 *
 * @param hasLeader whether the node may vote, and either follows a leader or leads
 */
record NodeStatus(boolean hasLeader, boolean leads, long commitIndex, long appliedIndex) {
    /** The status of a node that does not answer. */
    static final NodeStatus SILENT = new NodeStatus(false, false, 0, 0);
}
