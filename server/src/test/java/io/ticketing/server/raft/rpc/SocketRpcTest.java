package io.ticketing.server.raft.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;

final class SocketRpcTest {
    private static final int PART = SocketRpc.PART_BYTES;

    @Test
    void aLargeAppendIsTrimmedAndKeepsItsOtherFields() {
        int bytes = PART * 2 / 5;

        assertThat(SocketRpc.firstPartOf(entriesOf(bytes, bytes, bytes, 1))).isEqualTo(entriesOf(bytes, bytes));
    }

    @Test
    void anEntryAboveTheSizeLimitIsSentAlone() {
        assertThat(SocketRpc.firstPartOf(entriesOf(2 * PART, 1))).isEqualTo(entriesOf(2 * PART));
    }

    @Test
    void aSmallAppendIsNotCopied() {
        AppendEntriesRequestProto few = entriesOf(100, 100);

        assertThat(SocketRpc.firstPartOf(few)).isSameAs(few);
    }

    private static AppendEntriesRequestProto entriesOf(int... sizes) {
        AppendEntriesRequestProto.Builder request =
                AppendEntriesRequestProto.newBuilder().setLeaderTerm(3).setLeaderCommit(7);
        for (int size : sizes) {
            request.addEntries(LogEntryProto.newBuilder()
                    .setIndex(request.getEntriesCount())
                    .setStateMachineLogEntry(
                            StateMachineLogEntryProto.newBuilder().setLogData(ByteString.copyFrom(new byte[size]))));
        }
        return request.build();
    }
}
