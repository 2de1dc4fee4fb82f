package io.ticketing.server.raft.rpc;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import org.apache.ratis.client.RaftClientRpc;
import org.apache.ratis.client.impl.ClientProtoUtils;
import org.apache.ratis.proto.netty.NettyProtos.RaftNettyServerRequestProto;
import org.apache.ratis.protocol.GroupInfoRequest;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;

/** What who looks after a cluster asks of its nodes. */
final class SocketClientRpc implements RaftClientRpc {
    private static final int TIMEOUT_MILLIS = 5_000;

    /** A change of members is answered when the new one has caught up. */
    private static final int CHANGE_TIMEOUT_MILLIS = 60_000;

    private final PeerMap peers;

    SocketClientRpc(PeerSecurity security) {
        this.peers = new PeerMap(List.of(), false, security);
    }

    @Override
    public void addRaftPeers(Collection<RaftPeer> known) {
        peers.add(known);
    }

    @Override
    public RaftClientReply sendRequest(RaftClientRequest request) throws IOException {
        int timeoutMillis = request instanceof SetConfigurationRequest ? CHANGE_TIMEOUT_MILLIS : TIMEOUT_MILLIS;
        return ClientProtoUtils.toRaftClientReply(peers.ask(request.getServerId(), envelope(request), timeoutMillis)
                .getRaftClientReply());
    }

    static RaftNettyServerRequestProto envelope(RaftClientRequest request) {
        RaftNettyServerRequestProto.Builder envelope = RaftNettyServerRequestProto.newBuilder();
        return switch (request) {
            case GroupInfoRequest info ->
                envelope.setGroupInfoRequest(ClientProtoUtils.toGroupInfoRequestProto(info))
                        .build();
            case SetConfigurationRequest change ->
                envelope.setSetConfigurationRequest(ClientProtoUtils.toSetConfigurationRequestProto(change))
                        .build();
            case TransferLeadershipRequest transfer ->
                envelope.setTransferLeadershipRequest(ClientProtoUtils.toTransferLeadershipRequestProto(transfer))
                        .build();
            default -> throw new IllegalArgumentException("Nobody asks this of a node: " + request);
        };
    }

    @Override
    public void close() throws IOException {
        peers.close();
    }
}
