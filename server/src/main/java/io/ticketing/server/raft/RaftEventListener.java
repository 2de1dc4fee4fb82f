package io.ticketing.server.raft;

import io.ticketing.server.replica.LogEntry;

/** Receives the events of the replicated log. They arrive in order, but on any of the log's threads. */
public interface RaftEventListener {
    /**
     * Called when this node has won an election. The node may serve clients only after the call of
     * {@link #leaderReady}, which may never come.
     */
    void elected();

    /** Called when all entries of earlier leaders have been applied and the log accepts entries from this node. */
    void leaderReady();

    /** Called when the log no longer accepts entries from this node. */
    void notLeader();

    /**
     * Called with the leader's slot (node number) when another node has become leader, or with -1 when no leader is
     * known.
     */
    void leaderChanged(int slot);

    /**
     * Called after a committed entry has been applied to the replica (this node's copy of the lock holders).
     *
     * @param index the entry's log index
     * @param counted false if the replica ignored the entry
     */
    void applied(LogEntry entry, long index, boolean counted);

    /** Called after a snapshot from the leader has replaced this node's copy of the lock holders. */
    void snapshotInstalled();

    /**
     * Called when the log has failed and the node must stop.
     *
     * @param sentence a message for the operator: what happened and what to do
     */
    void broken(String sentence);
}
