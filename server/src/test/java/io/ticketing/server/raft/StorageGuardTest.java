package io.ticketing.server.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogFormat;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each test starts with a snapshot at entry 14, closed segments up to 19, and an open one that has reached 25. */
class StorageGuardTest {
    private final List<String> losses = new ArrayList<>();
    private NodeFiles files;
    private StorageGuard guard;
    private long firstIndex;

    @BeforeEach
    void writeALog(@TempDir Path directory) throws IOException {
        files = new NodeFiles(directory.resolve("group"));
        Files.createDirectories(files.log());
        Files.createDirectories(files.snapshots());
        Files.writeString(segment("log_0-9"), "entries");
        Files.writeString(segment("log_10-19"), "entries");
        writeOpenSegment(20, 25);
        guard = new StorageGuard(directory, files, losses::add);
        guard.begin();
        guard.snapshotLoaded(snapshot(14));
        guard.logOpened(() -> firstIndex, 24);
        guard.flushed(25);
    }

    private Path segment(String name) {
        return files.log().resolve(name);
    }

    private SnapshotFile snapshot(long index) throws IOException {
        return new SnapshotFile(Files.writeString(files.snapshots().resolve("snapshot.1_" + index), "locks"), index);
    }

    /** Writes the file in place. Its size does not depend on its entries, as with Ratis. */
    private void writeOpenSegment(long first, long last) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(1_000).put(SegmentedRaftLogFormat.getHeaderBytebuffer());
        for (long index = first; index <= last; index++) {
            bytes.put((byte) Long.BYTES).putLong(index).putInt((int) index);
        }
        Files.write(segment("log_inprogress_" + first), bytes.array());
    }

    @ParameterizedTest
    @ValueSource(strings = {"current/log_inprogress_20", "current/log_10-19", "sm/snapshot.1_14"})
    void aFileThatIsCutShortInPlaceIsALoss(String name) throws IOException {
        assertThat(guard.check()).isEmpty();
        Path file = Files.write(files.directory().resolve(name), new byte[1]);

        assertThat(guard.check()).get().asString().contains(file + " was emptied, cut short or overwritten");
        assertThatIOException().isThrownBy(() -> guard.flushed(26));
    }

    @ParameterizedTest
    @ValueSource(ints = {24, 25, 26})
    void anOlderCopyOfTheOpenSegmentIsALossThoughItHasTheSameSize(int lastInCopy) throws IOException {
        assertThat(guard.check()).isEmpty();
        writeOpenSegment(20, 27);
        guard.flushed(27);
        writeOpenSegment(20, lastInCopy);

        assertThat(guard.check()).get().asString().contains("log_inprogress_20 was emptied");
    }

    @Test
    void theIndexOnDiskIsUnknownDuringATruncation() {
        Runnable done = guard.truncating(23);
        assertThat(guard.indexOnDisk()).isEqualTo(-1);
        done.run();
        assertThat(guard.indexOnDisk()).isEqualTo(22);
    }

    @ParameterizedTest
    @ValueSource(strings = {"current/log_inprogress_20", "current/log_10-19", "sm/snapshot.1_14"})
    void theVeryNextFlushFailsWithoutAFileThatARestartNeedsAndSoDoesEveryLaterOne(String name) throws IOException {
        Files.delete(files.directory().resolve(name));

        assertThatIOException().isThrownBy(() -> guard.flushed(26)).withMessageContaining("deleted or moved");
        Files.createFile(files.directory().resolve(name));
        assertThatIOException().isThrownBy(() -> guard.flushed(27));
        assertThat(losses).hasSize(1);
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Files have no identity there.")
    void aCopyDoesNotPassForTheOpenSegment() throws IOException {
        Path open = segment("log_inprogress_20");
        Files.copy(Files.move(open, segment("aside")), open);

        assertThatIOException().isThrownBy(() -> guard.flushed(26)).withMessageContaining(open + " was replaced");
    }

    @Test
    void aSegmentThatRatisStillCountsOnIsMissedWithoutAFlush() throws IOException {
        Files.delete(segment("log_0-9"));

        assertThat(guard.check()).get().asString().contains("entry 0 ");
    }

    @Test
    void rollingAndPurgingAreNoLoss() throws IOException {
        Files.move(segment("log_inprogress_20"), segment("log_20-25"));
        guard.check();
        writeOpenSegment(26, 27);
        guard.flushed(26);
        guard.check();
        guard.snapshotTaken(snapshot(26));
        firstIndex = 26;
        for (String name : List.of("log_0-9", "log_10-19", "log_20-25", "../sm/snapshot.1_14")) {
            Files.delete(segment(name));
            guard.check();
        }
        guard.flushed(27);

        assertThat(losses).isEmpty();
    }

    @Test
    void aTruncationMayReplaceTheOpenSegment() throws IOException {
        Runnable done = guard.truncating(20);
        guard.flushed(26);
        Files.move(segment("log_inprogress_20"), segment("aside"));
        guard.check();
        done.run();
        guard.check();
        writeOpenSegment(20, 20);
        guard.flushed(20);
        guard.check();

        assertThat(losses).isEmpty();
    }

    @Test
    void aTruncationThatBeginsDuringACheckIsNoLoss() throws IOException {
        // The guard asks for the first index after it has listed the files. So the first listing misses a segment that
        // is being renamed, and the second one follows the truncation.
        Files.move(segment("log_inprogress_20"), segment("aside"));
        guard.logOpened(this::firstIndexWhileATruncationBegins, 25);

        assertThat(guard.check()).isEmpty();
    }

    private long firstIndexWhileATruncationBegins() {
        try {
            if (Files.exists(segment("aside"))) {
                var _ = guard.truncating(23);
                Files.move(segment("aside"), segment("log_20-22"));
            }
            return 0;
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    @Test
    void aTruncationThatOverlapsTheLoadingOfASnapshotIsNoLoss() throws IOException {
        guard.replacingSnapshot();
        var _ = guard.truncating(23);
        guard.snapshotLoaded(snapshot(22));
        Files.move(segment("log_inprogress_20"), segment("log_20-22"));

        assertThat(guard.check()).isEmpty();
    }

    @Test
    void aSnapshotFromTheLeaderMayReplaceEverything() throws IOException {
        guard.replacingSnapshot();
        for (String name : List.of("log_0-9", "log_10-19", "log_inprogress_20", "../sm/snapshot.1_14")) {
            Files.delete(segment(name));
        }
        firstIndex = -1;
        guard.check();
        guard.snapshotLoaded(snapshot(90));

        assertThat(guard.check()).isEmpty();
        assertThatIOException().as("without a segment").isThrownBy(() -> guard.flushed(91));
    }
}
