package io.ticketing.server.raft;

import java.util.OptionalLong;

/**
 * Statistics about a node's log on disk.
 *
 * @param entries the number of entries that have not been purged
 * @param snapshotMillis when the newest snapshot was written, in epoch milliseconds; empty if there is none
 */
public record RaftLogStatistics(long entries, OptionalLong snapshotMillis) {}
