package io.ticketing.server.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ticketing.server.replica.Replica;
import io.ticketing.server.replica.SnapshotCodec;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogFormat;
import org.apache.ratis.util.MD5FileUtil;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the validation of a node's data at startup. */
class StorageValidatorTest {
    @TempDir
    private Path directory;

    private StorageValidator stored;

    @BeforeEach
    void makeDirectories() throws IOException {
        Files.createDirectories(directory.resolve("current"));
        Files.createDirectories(directory.resolve("sm"));
        stored = new StorageValidator(new NodeFiles(directory));
    }

    @Test
    void anEmptyDirectoryIsAFirstStart() throws IOException {
        stored.check(-1);
        assertThat(stored.wasStartedBefore()).isFalse();
        new StorageValidator(new NodeFiles(directory.resolve("nowhere"))).check(-1);
    }

    @Test
    void aLogWithoutATermFileIsNotAFirstStart() throws IOException {
        emptyLog(0);

        isRefused("raft-meta is missing");
    }

    @Test
    void aNodeThatDoesNotKnowItsVotesOrItsPeersDoesNotStart() throws IOException {
        metadata();
        Path current = directory.resolve("current");
        Files.writeString(current.resolve("raft-meta.conf"), "nonsense");
        isRefused("raft-meta.conf is damaged");

        Files.writeString(current.resolve("raft-meta"), "term=1\n");
        isRefused("raft-meta is damaged: it does not contain this node's term and vote");
        Files.writeString(current.resolve("raft-meta"), "");
        isRefused("raft-meta is damaged");
    }

    @Test
    void anIntactSnapshotGetsItsDigestRewritten() throws IOException {
        metadata();
        Path snapshot = snapshot();
        stored.check(-1);
        assertThat(MD5FileUtil.readStoredMd5ForFile(snapshot.toFile()))
                .isEqualTo(MD5FileUtil.computeMd5ForFile(snapshot.toFile()));

        Files.writeString(MD5FileUtil.getDigestFileForFile(snapshot.toFile()).toPath(), "nonsense");
        stored.check(-1);
        assertThat(MD5FileUtil.readStoredMd5ForFile(snapshot.toFile()))
                .isEqualTo(MD5FileUtil.computeMd5ForFile(snapshot.toFile()));
    }

    @Test
    void aSnapshotIsRefusedWhicheverByteChangedOrWasCutOff() throws IOException {
        metadata();
        Path snapshot = snapshot();
        byte[] whole = Files.readAllBytes(snapshot);
        for (int at = 0; at < whole.length; at++) {
            byte[] changed = whole.clone();
            changed[at] ^= 0x55;
            Files.write(snapshot, changed);
            isRefused(snapshot.toString());
            Files.write(snapshot, Arrays.copyOf(whole, at));
            isRefused(snapshot + " is damaged: it ends too early");
        }
    }

    @Test
    void entriesMissingFromBothLogAndSnapshotAreDetected() throws IOException {
        metadata();
        emptyLog(11);
        isRefused("log_inprogress_11 begins at entry 11, but the entries directly after entry -1 are missing");

        snapshot();
        stored.check(-1);
        Files.delete(directory.resolve("current").resolve("log_inprogress_11"));
        emptyLog(12);
        isRefused("the entries directly after entry 10 are missing");
    }

    @Test
    void snapshotsMovedAsideByAnAbortedInstallAreRestored() throws IOException {
        metadata();
        emptyLog(11);
        Path snapshot = snapshot();
        Files.move(directory.resolve("sm"), directory.resolve("sm.tmp20260302-120307-114"));

        stored.check(-1);

        assertThat(snapshot).exists();
    }

    @Test
    void aLogThatEndsBeforeTheSnapshotIsDeletedAndALaterLogIsKept() throws IOException {
        metadata();
        snapshot();
        emptyLog(4);
        stored.check(-1);
        assertThat(directory.resolve("current")).isDirectoryNotContaining("glob:**/log_*");

        emptyLog(11);
        stored.check(-1);
        assertThat(directory.resolve("current").resolve("log_inprogress_11")).exists();
    }

    @Test
    void theDataMustReachWhatWasCommitted() throws IOException {
        assertThatThrownBy(() -> stored.check(0)).hasMessageContaining("current lacks entry 0,");
        metadata();
        snapshot();
        emptyLog(11);

        stored.check(10);
        assertThatThrownBy(() -> stored.check(12))
                .isInstanceOf(CorruptDataException.class)
                .hasMessageContaining("log_inprogress_11 lacks entry 11,");
    }

    @Test
    void aSegmentFromAnOlderCopyIsNamed() throws IOException {
        metadata();
        snapshot();
        emptyLog(11);
        emptyLog(4);
        isRefused("log_inprogress_4 is not continued by the next log file, log_inprogress_11");
    }

    @Test
    void theDigestOfAnOlderSnapshotIsRewrittenToo() throws IOException {
        metadata();
        Path older = Files.copy(snapshot(), directory.resolve("sm/snapshot.1_5"));
        Files.writeString(directory.resolve("sm/snapshot.1_5.md5"), "nonsense");

        stored.check(-1);

        assertThat(MD5FileUtil.readStoredMd5ForFile(older.toFile())).isNotNull();
    }

    @Test
    void aReplayChangesNoTornLog() throws IOException {
        emptyLog(0);
        Path log = directory.resolve("current/log_inprogress_0");
        Files.write(log, new byte[] {40, 8, 1}, StandardOpenOption.APPEND);
        byte[] torn = Files.readAllBytes(log);

        assertThat(stored.replay(new Replica(), 0).getIndex()).isEqualTo(-1);
        assertThat(log).hasBinaryContent(torn);
    }

    private void isRefused(String words) {
        assertThatThrownBy(() -> stored.check(-1))
                .isInstanceOf(CorruptDataException.class)
                .hasMessageContaining(words);
    }

    private void metadata() throws IOException {
        Files.writeString(directory.resolve("current").resolve("raft-meta"), "#\nterm=1\nvotedFor=\n");
    }

    private void emptyLog(int first) throws IOException {
        byte[] header = new byte[SegmentedRaftLogFormat.getHeaderLength()];
        SegmentedRaftLogFormat.getHeaderBytebuffer().get(header);
        Files.write(directory.resolve("current").resolve("log_inprogress_" + first), header);
    }

    /** Writes a snapshot that covers the log up to entry 10. */
    private Path snapshot() throws IOException {
        Path file = directory.resolve("sm").resolve("snapshot.1_10");
        try (OutputStream out = Files.newOutputStream(file)) {
            SnapshotCodec.write(new Replica().copy(), out);
        }
        return file;
    }
}
