package io.ticketing.server.raft;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.server.config.ClusterTiming;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.netty.NettyProtos.RaftNettyServerReplyProto;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.DivisionProperties;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AdaptiveTimingTest {
    private final ElectionTimeouts timeouts = new ElectionTimeouts(new ClusterTiming(100, 300, 600));

    private AdaptiveTiming timingOfSlowNode(RaftPeerRole role) {
        flushesTake(1_000);
        return new AdaptiveTiming(
                FakeRatis.fake(DivisionProperties.class, Map.of()),
                FakeRatis.fake(DivisionInfo.class, Map.of("getCurrentTerm", _ -> 1L, "getCurrentRole", _ -> role)),
                timeouts);
    }

    private void flushesTake(long millis) {
        timeouts.measured(TimeUnit.MILLISECONDS.toNanos(millis), ClusterStatus.EMPTY, 1, -1);
    }

    @Test
    void aLeaderWaitsLongerForItsFollowersButKeepsItsHeartbeats() {
        AdaptiveTiming leader = timingOfSlowNode(RaftPeerRole.LEADER);

        assertThat(leader.minRpcTimeoutMs()).isEqualTo(300);
        assertThat(leader.maxRpcTimeoutMs()).isEqualTo(2_000);
    }

    @Test
    void aRangeThatShrinksWhileRatisReadsItIsNotEmpty() {
        AdaptiveTiming candidate = timingOfSlowNode(RaftPeerRole.CANDIDATE);

        int min = candidate.minRpcTimeoutMs();
        flushesTake(1);

        assertThat(min).isEqualTo(4_000);
        assertThat(candidate.maxRpcTimeoutMs()).isEqualTo(min);
        assertThat(candidate.maxRpcTimeoutMs()).isEqualTo(600);
    }

    @Test
    @Tag("slow")
    void aNodeThatHasJustVotedRejectsAPreVoteAndNamesItsTerm(@TempDir Path directory) throws IOException {
        try (RealNode node = new RealNode(directory)) {
            var preVote = node.messages.vote(2, 3, TermIndex.valueOf(1, 1)).toBuilder();
            preVote.getRequestVoteRequestBuilder().setPreVote(true);
            assertThat(isGranted(node.ask(preVote.build()))).isTrue();
            assertThat(isGranted(node.ask(node.messages.vote(3, 3, TermIndex.valueOf(1, 1)))))
                    .isTrue();

            RaftNettyServerReplyProto reply = node.ask(preVote.build());

            assertThat(isGranted(reply)).isFalse();
            assertThat(reply.getRequestVoteReply().getTerm()).isEqualTo(3);
        }
    }

    private static boolean isGranted(RaftNettyServerReplyProto reply) {
        return reply.getRequestVoteReply().getServerReply().getSuccess();
    }

    @Test
    @Tag("slow")
    void aNewNodeWinsAnElectionWhoseVotesTakeLongerThanTheConfiguredTimeout(@TempDir Path directory)
            throws IOException {
        Executor late = CompletableFuture.delayedExecutor(300, TimeUnit.MILLISECONDS);
        try (RealNode node = new RealNode(directory, new ClusterTiming(20, 80, 100))) {
            node.peers.answer(request -> request.getRequestVoteRequest().getPreVote()
                    ? completedFuture(FakePeers.vote(request, true))
                    : CompletableFuture.supplyAsync(() -> FakePeers.vote(request, true), late));

            await().until(() ->
                    node.peers.receivedRequests().stream().anyMatch(request -> request.hasAppendEntriesRequest()));
        }
    }
}
