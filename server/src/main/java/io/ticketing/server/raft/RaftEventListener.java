package io.ticketing.server.raft;

import io.ticketing.server.raft.rpc.RemoteLeader;
import io.ticketing.server.replica.LogEntry;
import java.util.concurrent.CompletionStage;

/** Receives the events of the replicated log. They arrive in order, but on any of the log's threads. */
public interface RaftEventListener {
    /** How long a leader that leaves on purpose waits for its last entries. */
    int DRAIN_MILLIS = RemoteLeader.DRAIN_MILLIS;

    /**
     * Called when this node has won an election. The node may serve clients only after the call of
     * {@link #leaderReady}, which may never come.
     */
    void elected();

    /** Called when all entries of earlier leaders have been applied and the log accepts entries from this node. */
    void leaderReady();

    /** Called when the log no longer accepts entries from this node. */
    void notLeader();

    /** Called with the leader's slot when another node has become leader, or with -1 when no leader is known. */
    void leaderChanged(int slot);

    /**
     * Called after a committed entry has been applied to the replica.
     *
     * @param index the entry's log index
     * @param counted false if the replica ignored the entry
     */
    void applied(LogEntry entry, long index, boolean counted);

    /** Called after a snapshot from the leader has replaced this node's copy of the lock holders. */
    void snapshotInstalled();

    /**
     * Called before this node tries to transfer its leadership. The transfer starts when the result completes, which
     * must take no more than {@link #DRAIN_MILLIS}.
     */
    CompletionStage<Void> beforeTransfer();

    /** Called once for each {@link #beforeTransfer}, when the transfer has succeeded or failed. */
    void afterTransfer();

    /**
     * Called once when the log or the snapshot is no longer in the data directory as it was written. The node confirms
     * nothing from now on. It must be closed, on another thread, and {@linkplain DataDirectory#banStart must not start
     * again} by itself.
     *
     * @param cause a sentence that says what is gone
     */
    void filesLost(String cause);

    /**
     * Called when the log has failed and the node must stop.
     *
     * @param sentence a message for the operator: what happened and what to do
     */
    void broken(String sentence);
}
