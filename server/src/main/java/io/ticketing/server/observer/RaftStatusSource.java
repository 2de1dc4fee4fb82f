package io.ticketing.server.observer;

import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Role;

/** Supplies a server's Raft state for its statistics. */
@FunctionalInterface
public interface RaftStatusSource {
    /** Describes a single server, which is its own leader and has no replicated state to checksum. */
    RaftStatusSource SINGLE = figures -> figures.setRole(Role.ROLE_SINGLE).setLeaderSlot(0);

    /**
     * Fills in the Raft role, term, leader, log indexes, state checksum, followers and disk. It is called on the lock table's
     * thread, so it must be fast and must not block.
     */
    void describe(NodeFigures.Builder figures);
}
