package io.ticketing.server.raft.rpc;

import java.io.IOException;
import java.util.List;
import org.apache.ratis.client.impl.ClientProtoUtils;
import org.apache.ratis.proto.netty.NettyProtos.RaftNettyServerRequestProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;

/**
 * Sends admin requests to a cluster's leader. Each call blocks and returns whether the change succeeded. After false or
 * an {@link IOException}, the outcome is unknown. This class is thread-safe.
 *
 * <p>Ratis' own client is not used, because it deserializes arbitrary Java objects from whoever replies.
 */
public record RemoteLeader(PeerMap peers, RaftGroupId group, RaftPeerId id) {
    /** How long a leader waits for its last entries before it starts a transfer. */
    public static final int DRAIN_MILLIS = 5_000;
    /** How long Ratis may take for the transfer itself. */
    public static final int TRANSFER_MILLIS = 3_000;

    private static final int TRANSFER_REPLY_MILLIS = DRAIN_MILLIS + TRANSFER_MILLIS + 2_000;

    /** This timeout is long because the leader replies to a membership change only when the new node has caught up. */
    private static final int CHANGE_REPLY_MILLIS = 60_000;

    /** Asks the leader to transfer leadership to the given node. */
    public boolean transferTo(RaftPeerId successor) throws IOException {
        var transfer = new TransferLeadershipRequest(ClientId.randomId(), id, group, 0, successor, TRANSFER_MILLIS);
        return isDone(
                RaftNettyServerRequestProto.newBuilder()
                        .setTransferLeadershipRequest(ClientProtoUtils.toTransferLeadershipRequestProto(transfer)),
                TRANSFER_REPLY_MILLIS);
    }

    /**
     * Changes the members with compare-and-set. If they no longer equal {@code before}, this fails rather than undoing
     * the other change.
     */
    public boolean setMembers(List<RaftPeer> before, List<RaftPeer> after) throws IOException {
        var members = SetConfigurationRequest.Arguments.newBuilder()
                .setServersInCurrentConf(before)
                .setServersInNewConf(after)
                .setMode(SetConfigurationRequest.Mode.COMPARE_AND_SET)
                .build();
        var change = new SetConfigurationRequest(ClientId.randomId(), id, group, 0, members);
        return isDone(
                RaftNettyServerRequestProto.newBuilder()
                        .setSetConfigurationRequest(ClientProtoUtils.toSetConfigurationRequestProto(change)),
                CHANGE_REPLY_MILLIS);
    }

    private boolean isDone(RaftNettyServerRequestProto.Builder request, int timeoutMillis) throws IOException {
        return peers.send(id, request.build(), timeoutMillis)
                .getRaftClientReply()
                .getRpcReply()
                .getSuccess();
    }
}
