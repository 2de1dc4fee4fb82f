package io.ticketing.server.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.protocol.HostPort;
import io.ticketing.server.auth.MonitorPass;
import io.ticketing.server.raft.rpc.NodeFrames;
import io.ticketing.server.raft.rpc.NodeInfo;
import io.ticketing.server.raft.rpc.PeerMap;
import io.ticketing.server.raft.rpc.PeerSecurity;
import io.ticketing.server.replica.GrantTimes;
import io.ticketing.testing.FuzzTarget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.GroupInfoReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.proto.netty.NettyProtos.RaftNettyServerReplyProto;
import org.apache.ratis.proto.netty.NettyProtos.RaftNettyServerRequestProto;

/**
 * Fuzzes messages from other nodes. A status reply must either be parsed and usable, or count as no answer. A request
 * must always be answered, and may reach the log only if it is safe.
 */
class NodeFramesFuzzTest extends FuzzTarget {
    private static final RaftPeerProto PEER =
            RaftPeers.peer(1, HostPort.DEFAULT).getRaftPeerProto();

    @Override
    protected int seededInputs() {
        return 10_000;
    }

    @Override
    protected List<byte[]> examples() throws IOException {
        List<byte[]> examples = new ArrayList<>(List.of(NodeFrames.write(infoOfLeader())));
        for (RaftNettyServerRequestProto request : requests()) {
            examples.add(NodeFrames.write(request));
        }
        return examples;
    }

    private static NodeInfo infoOfLeader() {
        GroupInfoReplyProto.Builder group = GroupInfoReplyProto.newBuilder();
        group.getGroupBuilder().addPeers(PEER);
        group.getRoleBuilder()
                .setSelf(PEER)
                .setRoleValue(1)
                .getLeaderInfoBuilder()
                .addFollowerInfoBuilder()
                .setId(PEER);
        group.getLogInfoBuilder().getLastEntryBuilder().setTerm(2).setIndex(7);
        NodeReport report = new NodeReport(
                2, true, 5, GrantTimes.upTo(3, -9).with(GrantTimes.upTo(4, -1), 0), 2, false, 0, 0, MonitorPass.NONE);
        return new NodeInfo(group.build(), report.toBytes(0));
    }

    /**
     * Returns one request of each kind. They are built one at a time, because each kind replaces the previous one in
     * the builder.
     */
    private static List<RaftNettyServerRequestProto> requests() {
        RaftRpcRequestProto to = FakeRatis.TO_IT;
        var request = RaftNettyServerRequestProto.newBuilder();
        var entry = LogEntryProto.newBuilder().setIndex(FakeRatis.LAST_INDEX);
        var append = AppendEntriesRequestProto.newBuilder()
                .setServerRequest(to)
                .setLeaderTerm(FakeRatis.TERM)
                .setLeaderCommit(9)
                .addEntries(entry);
        var vote = RequestVoteRequestProto.newBuilder().setServerRequest(to).setCandidateTerm(FakeRatis.TERM);
        var snapshot =
                InstallSnapshotRequestProto.newBuilder().setServerRequest(to).setLeaderTerm(FakeRatis.TERM);
        var election = StartLeaderElectionRequestProto.newBuilder().setServerRequest(to);
        election.getLeaderLastEntryBuilder().setTerm(FakeRatis.TERM);
        return List.of(
                request.setAppendEntriesRequest(append).build(),
                request.setRequestVoteRequest(vote).build(),
                request.setInstallSnapshotRequest(snapshot).build(),
                request.setStartLeaderElectionRequest(election).build());
    }

    @Override
    protected boolean read(byte[] input, Path folder) throws IOException {
        boolean isInfo = readAsInfo(input);
        NodeFiles files = new NodeFiles(folder);
        if (!Files.isDirectory(files.log())) {
            Files.createDirectory(files.log());
        }
        return readAsRequest(input, files) || isInfo;
    }

    private static boolean readAsInfo(byte[] input) throws IOException {
        PeerStatus status;
        try {
            status = PeerStatus.of(NodeFrames.read(input), 0, 0);
        } catch (IOException declared) {
            return false;
        }
        NodeReport report = status.report();
        assertThat(NodeReport.of(report.toBytes(0), 7).orElseThrow().toBytes(7)).isEqualTo(report.toBytes(0));
        assertThat(GrantTimes.NONE.with(report.grantTimes(), 0).toAges(0)).hasSizeLessThan(input.length);
        try (PeerMap peers = new PeerMap(List.of(), false, new PeerSecurity.None())) {
            peers.add(status.members().values());
        }
        return true;
    }

    private static boolean readAsRequest(byte[] input, NodeFiles files) throws IOException {
        RaftNettyServerRequestProto request;
        try {
            request = NodeFrames.readRequest(input);
        } catch (IOException declared) {
            return false;
        }
        FakeRatis ratis = new FakeRatis();

        RaftNettyServerReplyProto reply = NodeFrames.answer(request, ratis.server, ratis.rules(files));

        assertThat(reply.hasExceptionReply() || !ratis.received.isEmpty())
                .as("refused or heard")
                .isTrue();
        for (Object message : ratis.received) {
            assertSafe(message, files);
        }
        if (reply.hasAppendEntriesReply() && reply.getAppendEntriesReply().getResult() == AppendResult.SUCCESS) {
            assertOnDisk(request.getAppendEntriesRequest());
        }
        return !reply.hasExceptionReply();
    }

    private static void assertSafe(Object message, NodeFiles files) throws IOException {
        switch (message) {
            case AppendEntriesRequestProto append ->
                assertSafe(append.getServerRequest(), append.getLeaderTerm(), files);
            case RequestVoteRequestProto vote -> assertSafe(vote.getServerRequest(), vote.getCandidateTerm(), files);
            case InstallSnapshotRequestProto part -> assertSafe(part.getServerRequest(), part.getLeaderTerm(), files);
            case StartLeaderElectionRequestProto start ->
                assertSafe(start.getServerRequest(), start.getLeaderLastEntry().getTerm(), files);
            default -> throw new AssertionError("This is not a message from a node: " + message);
        }
    }

    /**
     * Asserts that the request is addressed to this node and cluster, that its term is from the cluster's current
     * generation, and that a restart cannot make the node vote twice in the term.
     */
    private static void assertSafe(RaftRpcRequestProto to, long term, NodeFiles files) throws IOException {
        assertThat(to.getReplyId()).isEqualTo(FakeRatis.ID.toByteString());
        assertThat(to.getRaftGroupId().getId()).isEqualTo(FakeRatis.GROUP.toByteString());
        assertThat(Generations.of(term)).isEqualTo(Generations.of(FakeRatis.TERM));
        assertThat(TermCeiling.read(files.termCeiling()).orElseThrow()).isGreaterThanOrEqualTo(term);
    }

    private static void assertOnDisk(AppendEntriesRequestProto acknowledged) {
        assertThat(acknowledged.getLeaderTerm()).isLessThanOrEqualTo(FakeRatis.TERM);
        if (acknowledged.getEntriesCount() > 0) {
            assertThat(acknowledged.getEntriesList().getLast().getIndex()).isLessThanOrEqualTo(FakeRatis.LAST_INDEX);
        }
    }
}
