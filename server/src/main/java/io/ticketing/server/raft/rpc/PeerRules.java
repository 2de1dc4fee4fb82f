package io.ticketing.server.raft.rpc;

import java.io.IOException;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/**
 * What a node adds to Ratis' own rules where messages come and go. An exception keeps the message from being sent or heard, which
 * Raft always bears. Called on many threads.
 */
public interface PeerRules {
    /** This node is about to ask for a vote, or whether it would get one. */
    void beforeAskingForVote(long term) throws IOException;

    /** This node is asked for its vote, or to stand for election itself. */
    void beforeVoting(long term) throws IOException;

    /** This node has written its vote in this term, for itself or another, and is about to act on it. */
    void afterVoting(long term) throws IOException;

    /** Entries, a heartbeat or a snapshot have come from the leader of this term. */
    void beforeFollowing(long term) throws IOException;

    /** The first part of a snapshot has come from the leader. */
    void beforeReceivingSnapshot() throws IOException;

    /** This node is about to tell the leader that it has what was sent. */
    void beforeAcknowledging(AppendEntriesRequestProto request) throws IOException;

    /** A connection on which a leader had sent entries or heartbeats has ended. Called on its thread, which may be kept. */
    void leaderDisconnected();

    /** The leader has answered that this node is no member. */
    void toldToLeave();

    /** What goes with Ratis' own account of this node, to whoever asks for that. */
    ByteString report();
}
