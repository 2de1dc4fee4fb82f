package io.ticketing.server.raft;

import io.ticketing.protocol.HostPort;
import io.ticketing.server.config.ClusterConfig;
import io.ticketing.server.replica.EntryCodec;
import io.ticketing.server.replica.LogEntry;
import io.ticketing.server.replica.Replica;
import io.ticketing.server.replica.SnapshotCodec;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import org.apache.ratis.client.impl.ClientProtoUtils;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.netty.NettyProtos.RaftNettyServerRequestProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.MD5FileUtil;

/** Builds the well-formed messages that the other members of a cluster send to one node. */
final class PeerMessages {
    private static final int SNAPSHOT_PARTS = 3;
    private static final ClientId PROPOSER = ClientId.randomId();

    private final RaftGroup group;
    private final int slot;

    PeerMessages(ClusterConfig node) {
        this.group = RaftPeers.groupOf(node);
        this.slot = node.slot();
    }

    /** Builds a log entry whose payload for the state machine is the result of {@link #contentOf}. */
    static LogEntryProto entry(long term, long index) {
        var entry = LogEntryProto.newBuilder().setTerm(term).setIndex(index);
        entry.getStateMachineLogEntryBuilder()
                .setClientId(PROPOSER.toByteString())
                .setCallId(term << 32 | index)
                .setLogData(ByteString.copyFrom(EntryCodec.encode(contentOf(term, index))));
        return entry.build();
    }

    static LogEntry contentOf(long term, long index) {
        return new LogEntry.Decisions(term, index, List.of());
    }

    /**
     * Builds a configuration entry. Each has a unique label in an address field that nodes never use, so that a test
     * can tell which configuration is in effect.
     */
    LogEntryProto members(long term, long index) {
        return members(term, index, _ -> true);
    }

    LogEntryProto members(long term, long index, IntPredicate isMember) {
        var members = RaftConfigurationProto.newBuilder();
        for (RaftPeer peer : group.getPeers()) {
            if (!isMember.test(RaftPeers.slotOf(peer.getId()))) {
                continue;
            }
            HostPort label = new HostPort("term-" + term + "-index-" + index + ".invalid", 1);
            members.addPeers(peer.getRaftPeerProto().toBuilder().setAdminAddress(label.toString()));
        }
        return LogEntryProto.newBuilder()
                .setTerm(term)
                .setIndex(index)
                .setConfigurationEntry(members)
                .build();
    }

    static String labelOf(RaftConfigurationProto members) {
        return members.getPeers(0).getAdminAddress();
    }

    /**
     * Builds an AppendEntries request.
     *
     * @param previous the entry before the new ones, with index -1 at the start of the log
     */
    RaftNettyServerRequestProto append(
            int leader, long term, TermIndex previous, long commitIndex, List<LogEntryProto> entries) {
        var request = RaftNettyServerRequestProto.newBuilder();
        var append = request.getAppendEntriesRequestBuilder()
                .setServerRequest(from(leader))
                .setLeaderTerm(term)
                .setLeaderCommit(commitIndex)
                .addAllEntries(entries);
        if (previous.getIndex() >= 0) {
            append.setPreviousLog(previous.toProto());
        }
        return request.build();
    }

    RaftNettyServerRequestProto vote(int candidate, long term, TermIndex lastEntry) {
        var request = RaftNettyServerRequestProto.newBuilder();
        request.getRequestVoteRequestBuilder()
                .setServerRequest(from(candidate))
                .setCandidateTerm(term)
                .setCandidateLastEntry(lastEntry.toProto());
        return request.build();
    }

    /**
     * Builds the leadership transfer request that makes the node start an election. {@link EarlyElection} uses the same
     * request.
     */
    RaftNettyServerRequestProto handOver(int leader, TermIndex lastEntry) {
        var request = RaftNettyServerRequestProto.newBuilder();
        request.getStartLeaderElectionRequestBuilder()
                .setServerRequest(from(leader))
                .setLeaderLastEntry(lastEntry.toProto());
        return request.build();
    }

    /**
     * Builds a request that makes the node, as leader, transfer leadership and keep trying for longer than the test
     * runs.
     */
    RaftNettyServerRequestProto transferTo(int successor) {
        var transfer = new TransferLeadershipRequest(
                PROPOSER, RaftPeers.idOf(slot), group.getGroupId(), 0, RaftPeers.idOf(successor), 600_000);
        return RaftNettyServerRequestProto.newBuilder()
                .setTransferLeadershipRequest(ClientProtoUtils.toTransferLeadershipRequestProto(transfer))
                .build();
    }

    RaftNettyServerRequestProto info() {
        var request = RaftNettyServerRequestProto.newBuilder();
        request.getGroupInfoRequestBuilder().setRpcRequest(from(slot).setRequestorId(PROPOSER.toByteString()));
        return request.build();
    }

    /** Builds the three chunks of one transfer of a snapshot without holders. */
    List<RaftNettyServerRequestProto> snapshot(
            int leader, long term, String transfer, TermIndex at, LogEntryProto members) throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        SnapshotCodec.write(Replica.Copy.of(at.getIndex(), 0, List.of()), file);
        ByteString bytes = ByteString.copyFrom(file.toByteArray());
        List<RaftNettyServerRequestProto> parts = new ArrayList<>();
        for (int index = 0; index < SNAPSHOT_PARTS; index++) {
            int offset = index * bytes.size() / SNAPSHOT_PARTS;
            int end = (index + 1) * bytes.size() / SNAPSHOT_PARTS;
            var part = InstallSnapshotRequestProto.newBuilder()
                    .setServerRequest(from(leader))
                    .setLeaderTerm(term)
                    .setLastRaftConfigurationLogEntryProto(members);
            part.getSnapshotChunkBuilder()
                    .setRequestId(transfer)
                    .setRequestIndex(index)
                    .setTermIndex(at.toProto())
                    .setDone(end == bytes.size())
                    .addFileChunksBuilder()
                    .setFilename("sm/snapshot." + at.getTerm() + "_" + at.getIndex())
                    .setFileDigest(ByteString.copyFrom(MD5FileUtil.newMD5().digest(file.toByteArray())))
                    .setChunkIndex(index)
                    .setOffset(offset)
                    .setData(bytes.substring(offset, end))
                    .setDone(end == bytes.size());
            parts.add(RaftNettyServerRequestProto.newBuilder()
                    .setInstallSnapshotRequest(part)
                    .build());
        }
        return parts;
    }

    private RaftRpcRequestProto.Builder from(int sender) {
        var header = RaftRpcRequestProto.newBuilder()
                .setRequestorId(RaftPeers.idOf(sender).toByteString())
                .setReplyId(RaftPeers.idOf(slot).toByteString());
        header.getRaftGroupIdBuilder().setId(group.getGroupId().toByteString());
        return header;
    }
}
