package io.ticketing.server.raft.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.junit.jupiter.api.Test;

final class AppendEntriesHandlerTest {
    private static final AppendEntriesRequestProto.Builder LEADER_AT_7 =
            AppendEntriesRequestProto.newBuilder().setLeaderCommit(7);

    @Test
    void aHeartbeatThatNamesNoEntryCommitsNone() {
        assertThat(AppendEntriesHandler.withSafeCommitIndex(LEADER_AT_7.clone().build())
                        .getLeaderCommit())
                .isEqualTo(-1);
    }

    @Test
    void theFirstEntriesOfALogCommitNoFurtherThanThemselves() {
        AppendEntriesRequestProto two = LEADER_AT_7
                .clone()
                .addEntries(LogEntryProto.newBuilder().setIndex(0))
                .addEntries(LogEntryProto.newBuilder().setIndex(1))
                .build();

        assertThat(AppendEntriesHandler.withSafeCommitIndex(two).getLeaderCommit())
                .isEqualTo(1);
    }

    @Test
    void aRequestWithAPreviousEntryIsUnchanged() {
        AppendEntriesRequestProto next =
                LEADER_AT_7.clone().setPreviousLog(TermIndexProto.newBuilder()).build();

        assertThat(AppendEntriesHandler.withSafeCommitIndex(next)).isSameAs(next);
    }
}
