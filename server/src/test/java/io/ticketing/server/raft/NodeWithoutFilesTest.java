package io.ticketing.server.raft;

import static io.ticketing.server.raft.PeerMessages.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import io.ticketing.server.LiveFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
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
class NodeWithoutFilesTest {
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
    void aNodeWithoutItsFilesCountsForNothing() throws IOException {
        LiveFiles.delete(node.config.dataDirectory());

        assertThat(acknowledges(LAST, 1, List.of(entry(2, 4)))).isFalse();
        assertThat(acknowledges(LAST, 1, List.of())).as("a heartbeat").isFalse();
        assertThat(votes(3, LAST)).isFalse();
        assertThat(node.failures).first().asString().contains("was deleted or moved");
    }

    @Test
    void anIdleNodeDoesNotVoteWithoutItsOpenSegment() throws IOException {
        Files.delete(files.logSegments().getLast().path());

        assertThat(votes(3, LAST)).isFalse();
        assertThat(node.failures).singleElement().asString().contains("The log file with entry 3");
    }

    @Test
    void anIdleNodeDoesNotVoteAfterItsOpenSegmentWasEmptied() throws IOException {
        Path open = Files.write(files.logSegments().getLast().path(), new byte[0]);

        assertThat(votes(3, LAST)).isFalse();
        assertThat(node.failures).singleElement().asString().contains(open + " was emptied");
    }

    @Test
    void aNodeDoesNotStartWithFilesOfAnOlderCopyAmongItsOwn() throws IOException {
        node.stop();
        Files.copy(files.log().resolve("log_0-2"), files.log().resolve("log_inprogress_0"));

        assertThatIOException()
                .isThrownBy(node::restart)
                .withMessageContainingAll("begins at entry 0, which is in another log file too", "members list");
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
