package io.ticketing.server.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.protocol.HostPort;
import io.ticketing.server.raft.rpc.NodeFrames;
import io.ticketing.server.raft.rpc.NodeInfo;
import io.ticketing.server.replica.GrantTimes;
import io.ticketing.testing.FuzzTarget;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.GroupInfoReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;

/** What another node says of itself is understood and can be passed on, or counts as no answer. */
class NodeFramesFuzzTest extends FuzzTarget {
    @Override
    protected int seededInputs() {
        return 20_000;
    }

    @Override
    protected List<byte[]> examples() throws IOException {
        RaftPeerProto peer = Peers.peer(1, HostPort.DEFAULT).getRaftPeerProto();
        GroupInfoReplyProto.Builder group = GroupInfoReplyProto.newBuilder();
        group.getGroupBuilder().addPeers(peer);
        group.getRoleBuilder()
                .setSelf(peer)
                .setRoleValue(1)
                .getLeaderInfoBuilder()
                .addFollowerInfoBuilder()
                .setId(peer);
        group.getLogInfoBuilder().getLastEntryBuilder().setTerm(2).setIndex(7);
        NodeReport report = new NodeReport(2, true, 5, GrantTimes.upTo(3, -9).with(GrantTimes.upTo(4, -1), 0), true);
        return List.of(NodeFrames.write(new NodeInfo(group.build(), report.toBytes(0))));
    }

    @Override
    protected boolean read(byte[] input, Path folder) throws IOException {
        NodeReport report;
        try {
            report = SurveyedNode.of(NodeFrames.read(input), 0).report();
        } catch (IOException declared) {
            return false;
        }
        assertThat(NodeReport.of(report.toBytes(0), 7).toBytes(7)).isEqualTo(report.toBytes(0));
        assertThat(GrantTimes.NONE.with(report.grantTimes(), 0).toAges(0)).hasSizeLessThan(input.length);
        return true;
    }
}
