package io.ticketing.server.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.IdentityFingerprint;
import io.ticketing.server.config.ClusterConfig;
import io.ticketing.server.config.ClusterConfigs;
import io.ticketing.server.config.ClusterNode;
import io.ticketing.server.config.ServerVersion;
import io.ticketing.server.raft.rpc.FakeNode;
import io.ticketing.server.raft.rpc.NodeInfo;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.Serial;
import java.io.Serializable;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.proto.RaftProtos.GroupInfoReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftClientReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.ProtoUtils;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Tests the admin client against peers that do not behave like correct nodes. */
class ClusterAdminTest {
    private static final AtomicBoolean WAS_DESERIALIZED = new AtomicBoolean();

    @AutoClose
    private final FakeNode node = new FakeNode();

    private final RaftPeerProto self = RaftPeers.peer(0, node.address()).getRaftPeerProto();

    @Test
    void aJavaObjectInAReplyIsNotDeserialized() throws IOException {
        RaftClientReplyProto.Builder failure = RaftClientReplyProto.newBuilder();
        failure.getRpcReplyBuilder()
                .setReplyId(self.getId())
                .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(RaftGroupId.randomId()));
        failure.getAlreadyClosedExceptionBuilder()
                .setExceptionClassName(IOException.class.getName())
                .setStacktrace(ProtoUtils.writeObject2ByteString(new ForeignObject()));
        node.answer(leaderOf(self), failure.build());

        try (ClusterAdmin admin = ClusterAdmin.of(cluster())) {
            assertThat(admin.transferTo(0)).isInstanceOf(MembershipOutcome.Done.class);
        }

        assertThat(node.changesAskedFor()).isOne();
        assertThat(WAS_DESERIALIZED).isFalse();
    }

    @Test
    void aReplyWithAnInvalidMemberAddressCountsAsNoReply() throws IOException {
        RaftPeerProto nowhere = RaftPeerProto.newBuilder()
                .setId(RaftPeers.idOf(1).toByteString())
                .setAddress("host:port")
                .build();
        node.answer(leaderOf(self, nowhere), RaftClientReplyProto.getDefaultInstance());

        try (ClusterAdmin admin = ClusterAdmin.of(cluster())) {
            assertThat(admin.list().members()).isEmpty();
        }
    }

    @Test
    void anOutdatedNodeStillCountsAsALeaderButIsAskedForNoChange() throws IOException {
        node.answer(new NodeInfo(leaderOf(self).group(), ByteString.EMPTY), RaftClientReplyProto.getDefaultInstance());

        try (ClusterAdmin admin = ClusterAdmin.of(cluster())) {
            assertThat(admin.pollStatus().leader()).isPresent();
            assertThat(admin.list().outdatedNodes().orElseThrow()).contains("slots [0] run version 0.5.0 or earlier");
            assertThat(admin.transferTo(0))
                    .isInstanceOfSatisfying(
                            MembershipOutcome.Failed.class,
                            failed -> assertThat(failed.problem().toString())
                                    .contains(
                                            "slots [0] run version 0.5.0 or earlier",
                                            "this is version " + ServerVersion.text()));
        }

        assertThat(node.changesAskedFor()).isZero();
    }

    private NodeInfo leaderOf(RaftPeerProto... members) {
        GroupInfoReplyProto.Builder group = GroupInfoReplyProto.newBuilder();
        group.getGroupBuilder().addAllPeers(List.of(members));
        group.getRoleBuilder().setSelf(self).setRole(RaftPeerRole.LEADER);
        return new NodeInfo(
                group.build(),
                FakePeerStatuses.leaderlessReport(1, NodeReport.NO_TERM).toBytes(0));
    }

    private ClusterConfig cluster() {
        ClusterNode only = new ClusterNode(Map.of(), node.address(), HostPort.DEFAULT);
        return ClusterConfigs.plain(0, List.of(only), Path.of("unused"), IdentityFingerprint.parse("ab".repeat(32)));
    }

    private static final class ForeignObject implements Serializable {
        @Serial
        private static final long serialVersionUID = 1L;

        @Serial
        private void readObject(ObjectInputStream in) throws IOException, ClassNotFoundException {
            in.defaultReadObject();
            WAS_DESERIALIZED.set(true);
        }
    }
}
