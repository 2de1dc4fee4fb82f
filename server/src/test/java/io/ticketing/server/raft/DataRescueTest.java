package io.ticketing.server.raft;

import static io.ticketing.server.raft.PeerMessages.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.FileUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Each test starts with a follower in term 2 that has acknowledged the entries 0 to 3, and applied those up to 1. */
@Tag("slow")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows does not let anybody remove the open files.")
class DataRescueTest {
    private static final TermIndex LAST = TermIndex.valueOf(2, 3);

    private RealNode node;
    private PeerMessages messages;
    private NodeFiles files;

    @BeforeEach
    void startAFollower(@TempDir Path directory) throws IOException {
        node = new RealNode(directory.resolve("data"));
        messages = node.messages;
        files = NodeFiles.of(node.config);
        List<LogEntryProto> entries = List.of(messages.members(1, 0), entry(1, 1), entry(1, 2), entry(2, 3));
        assertThat(acknowledges(TermIndex.INITIAL_VALUE, 1, entries)).isTrue();
        await().until(() -> node.applied.size() == 1);
    }

    @AfterEach
    void stopIt() throws IOException {
        node.close();
    }

    @Test
    void aNodeWithoutItsFilesCountsForNothingAndRestartsWithAllThatItHadAcknowledged() throws IOException {
        FileUtils.deleteFully(node.config.dataDirectory());

        assertThat(acknowledges(LAST, 1, List.of(entry(2, 4)))).isFalse();
        assertThat(acknowledges(LAST, 1, List.of())).as("a heartbeat").isFalse();
        assertThat(votes(3, LAST)).isFalse();

        node.stop();
        assertThat(node.rescue()).contains("was deleted or moved", "no lock is lost");
        assertThat(node.lastEntry()).isEqualTo(LAST);
        assertThat(node.membersLabel())
                .isEqualTo(PeerMessages.labelOf(messages.members(1, 0).getConfigurationEntry()));
        assertThat(votes(2, LAST)).as("again in its term").isFalse();
        assertThat(acknowledges(LAST, 4, List.of(entry(2, 4)))).isTrue();
        await().untilAsserted(() ->
                assertThat(node.applied).extracting(RealNode.Applied::index).containsExactly(1L, 2L, 3L, 4L));
    }

    @Test
    void aLossThatIsFoundOnlyAfterTheLogHasClosedCostsNothingThatWasApplied() throws IOException {
        assertThat(acknowledges(LAST, 3, List.of())).isTrue();
        await().until(() -> node.applied.size() == 3);
        node.stop();
        FileUtils.deleteFully(node.config.dataDirectory());

        assertThat(node.rescue()).contains("no lock is lost");
        assertThat(files.snapshots().resolve("snapshot.2_3")).exists();
    }

    @Test
    void anIdleNodeDoesNotVoteWithoutItsOpenSegment() throws IOException {
        Files.delete(files.logSegments().getLast().path());

        assertThat(votes(3, LAST)).isFalse();
        assertThat(node.failures).singleElement().asString().contains("The log file with entry 3");
    }

    @Test
    void aNodeThatIsKilledBeforeItHasWrittenItsDataDoesNotStartWithAShortLog() throws IOException {
        Files.delete(files.logSegments().getLast().path());

        assertThatIOException()
                .isThrownBy(node::restart)
                .withMessageContainingAll("was deleted or moved", "move its data directory away");
    }

    private boolean acknowledges(TermIndex previous, long commitIndex, List<LogEntryProto> entries) throws IOException {
        var reply = node.ask(messages.append(2, 2, previous, commitIndex, entries));
        return reply.getAppendEntriesReply().getServerReply().getSuccess();
    }

    private boolean votes(long term, TermIndex lastEntry) throws IOException {
        return node.ask(messages.vote(3, term, lastEntry))
                .getRequestVoteReply()
                .getServerReply()
                .getSuccess();
    }
}
