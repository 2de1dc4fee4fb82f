package io.ticketing.server.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.server.raft.rpc.NodeFrames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.netty.NettyProtos.RaftNettyServerRequestProto;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RaftSafetyRulesTest {
    @Test
    void aVoteIsGivenOnlyOnceItsDirectoryIsFlushedButAPreVoteAtOnce(@TempDir Path folder) throws IOException {
        NodeFiles files = new NodeFiles(folder);
        assertThat(isGranted(true, files)).isTrue();
        assertThat(isGranted(false, files)).as("without a directory to flush").isFalse();

        Files.createDirectory(files.log());
        assertThat(isGranted(false, files)).isTrue();
    }

    @Test
    void aVoteIsNotGivenWhileTheDiskHasAnEarlierTerm(@TempDir Path folder) throws IOException {
        NodeFiles files = new NodeFiles(folder);
        Files.createDirectory(files.log());

        assertThat(isGranted(false, FakeRatis.TERM + 1, files)).isFalse();
    }

    private static boolean isGranted(boolean isPreVote, NodeFiles files) throws IOException {
        return isGranted(isPreVote, FakeRatis.TERM, files);
    }

    private static boolean isGranted(boolean isPreVote, long term, NodeFiles files) throws IOException {
        FakeRatis ratis = new FakeRatis();
        var vote = RequestVoteRequestProto.newBuilder()
                .setServerRequest(FakeRatis.TO_IT)
                .setCandidateTerm(term)
                .setPreVote(isPreVote);
        var request = RaftNettyServerRequestProto.newBuilder()
                .setRequestVoteRequest(vote)
                .build();
        return NodeFrames.answer(request, ratis.server, ratis.rules(files))
                .getRequestVoteReply()
                .getServerReply()
                .getSuccess();
    }
}
