package io.ticketing.server.raft;

import static io.ticketing.server.raft.PeerMessages.entry;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.server.cluster.DecisionLog.Failure;
import io.ticketing.server.replica.LogEntry;
import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.netty.NettyProtos.RaftNettyServerReplyProto;
import org.apache.ratis.proto.netty.NettyProtos.RaftNettyServerRequestProto;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Checks the assumptions in {@code docs/upgrading-ratis.md} that no feature test covers. */
@Tag("slow")
class RatisAssumptionsTest {
    private static final TermIndex LAST = TermIndex.valueOf(1, 1);

    private RealNode node;
    private PeerMessages messages;

    @BeforeEach
    void startAFollower(@TempDir Path directory) throws IOException {
        node = new RealNode(directory);
        messages = node.messages;
        var _ = node.ask(
                messages.append(1, 1, TermIndex.INITIAL_VALUE, 1, List.of(messages.members(1, 0), entry(1, 1))));
    }

    @AfterEach
    void stopIt() throws IOException {
        node.close();
    }

    @Test
    void theSettingsThatAreLeftAtTheirDefaultsAreStillSafe() {
        RaftProperties settings = RaftSettings.of(node.config);

        assertThat(RaftServerConfigKeys.Log.unsafeFlushEnabled(settings)).isFalse();
        assertThat(RaftServerConfigKeys.Log.asyncFlushEnabled(settings)).isFalse();
        assertThat(RaftServerConfigKeys.LeaderElection.preVote(settings)).isTrue();
        assertThat(RaftServerConfigKeys.Log.Appender.bufferByteLimit(settings).getSize())
                .isEqualTo(4 << 20);
    }

    @Test
    void aLeadershipTransferSkipsThePreVoteAndIsRefusedInALaterTerm() throws IOException {
        assertThat(startsElectionAfterATransfer()).isTrue();
        await().until(() ->
                !node.peers.receivedRequests().isEmpty() && node.status().role() == RaftStatus.Role.FOLLOWER);

        assertThat(node.peers.receivedRequests())
                .noneMatch(request -> request.getRequestVoteRequest().getPreVote());
        assertThat(startsElectionAfterATransfer()).isFalse();
    }

    @Test
    void anEntryRefusedDuringALeadershipTransferIsNotInTheLog() throws IOException {
        node.peers.answer(request -> completedFuture(agreeWithoutStartingAnElection(request)));
        assertThat(startsElectionAfterATransfer()).isTrue();
        await().pollInSameThread()
                .until(() -> node.info().getLogInfo().getApplied().getTerm() == 2);
        var _ = node.send(messages.transferTo(1));
        await().until(() -> node.peers.receivedRequests().stream()
                .anyMatch(RaftNettyServerRequestProto::hasStartLeaderElectionRequest));
        TermIndex before = node.lastEntry();

        CompletableFuture<Failure> failure = new CompletableFuture<>();
        node.log().propose(new LogEntry.Takeover(0), failure::complete);

        await().until(failure::isDone);
        assertThat(failure).isCompletedWithValue(Failure.REFUSED);
        assertThat(node.lastEntry()).isEqualTo(before);
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "Other systems may not report a folder that exists only briefly.")
    void aSnapshotArrivesInTmpAndTheOldOnesAreMovedAsideUnderAKnownName() throws IOException {
        NodeFiles files = NodeFiles.of(node.config);
        List<RaftNettyServerRequestProto> parts =
                messages.snapshot(1, 1, "only", TermIndex.valueOf(1, 20), messages.members(1, 0));
        try (WatchService watcher = files.directory().getFileSystem().newWatchService()) {
            WatchKey created = files.directory().register(watcher, StandardWatchEventKinds.ENTRY_CREATE);

            var _ = node.ask(parts.getFirst());
            assertThat(files.directory().resolve("tmp")).isNotEmptyDirectory();
            for (RaftNettyServerRequestProto part : parts.subList(1, parts.size())) {
                var _ = node.ask(part);
            }

            await().until(() -> created.pollEvents().stream()
                    .anyMatch(event -> String.valueOf(event.context()).startsWith("sm.tmp")));
        }
    }

    private boolean startsElectionAfterATransfer() throws IOException {
        return node.ask(messages.handOver(1, LAST))
                .getStartLeaderElectionReply()
                .getServerReply()
                .getSuccess();
    }

    private static RaftNettyServerReplyProto agreeWithoutStartingAnElection(RaftNettyServerRequestProto request) {
        if (request.hasRequestVoteRequest()) {
            return FakePeers.vote(request, true);
        }
        var reply = RaftNettyServerReplyProto.newBuilder();
        if (request.hasStartLeaderElectionRequest()) {
            reply.getStartLeaderElectionReplyBuilder().getServerReplyBuilder().setSuccess(true);
        } else {
            AppendEntriesRequestProto append = request.getAppendEntriesRequest();
            reply.getAppendEntriesReplyBuilder()
                    .setNextIndex(append.getPreviousLog().getIndex() + append.getEntriesCount() + 1);
        }
        return reply.build();
    }
}
