package io.ticketing.server.raft.rpc;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/**
 * Hooks that the transport calls around Raft messages, to enforce rules beyond Ratis' own. If a hook throws, the
 * message is dropped, which Raft always tolerates. The hooks are called on many threads.
 */
public interface RpcHooks {
    /** Returns whether this node may vote. A node that began without data may not, until it has caught up. */
    boolean isVoter();

    /** Called before this node sends a vote or pre-vote request. */
    void beforeAskingForVote(long term) throws IOException;

    /** Returns whether this node may now ask for pre-votes of its own, or else grant one to another node. */
    boolean allowsPreVote(boolean isOwn) throws IOException;

    /** Called when the reply to a vote or pre-vote request names a later term than the request. */
    void learnedOf(long laterTerm);

    /** Called when this node is asked for its vote, or is asked to start an election. */
    void beforeVoting(long term) throws IOException;

    /**
     * Called after this node has written its vote in this term, for itself or another node, and before it acts on that
     * vote.
     */
    void afterVoting(long term) throws IOException;

    /** Returns the ages of the grants that this node knows of, to be sent with its vote. */
    ByteString grantAges();

    /**
     * Called when another node has given this one its vote or pre-vote.
     *
     * @param grantAges that node's {@link #grantAges}
     * @throws IOException if the vote must not count
     */
    void beforeCountingVote(RaftPeerId voter, ByteString grantAges) throws IOException;

    /** Called when entries, a heartbeat or a snapshot chunk arrive from the leader of this term. */
    void beforeFollowing(long term) throws IOException;

    /** Called when this leader's entries or heartbeat have passed {@link #beforeFollowing}. */
    void heardFrom(RaftPeerId leader) throws IOException;

    /** Called when the first chunk of a snapshot arrives from the leader. */
    void beforeReceivingSnapshot() throws IOException;

    /** Called before this node acknowledges an AppendEntries request. */
    void beforeAcknowledging(AppendEntriesRequestProto request) throws IOException;

    /** Called when a connection that carried a leader's entries or heartbeats has closed. It must not block. */
    void leaderDisconnected();

    /** Carries out the request of another node or of an operator that this node transfer its leadership. */
    CompletableFuture<RaftClientReply> transferLeadership(TransferLeadershipRequest request);

    /** Called when the leader has replied that this node is not a member. */
    void onShutdownRequested();

    /** Returns the extra bytes to send with Ratis' reply to a status request. */
    ByteString report();
}
