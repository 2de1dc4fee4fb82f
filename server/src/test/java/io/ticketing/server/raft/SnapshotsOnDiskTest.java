package io.ticketing.server.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.server.lock.InitialHolder;
import io.ticketing.server.replica.Decision;
import io.ticketing.server.replica.LogEntry;
import io.ticketing.server.replica.Replica;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.util.MD5FileUtil;
import org.apache.ratis.util.SizeInBytes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests writing snapshots in the background, and what they leave on disk after a full disk or a power failure. */
class SnapshotsOnDiskTest {
    private static final Path FULL = Path.of("/dev/full");
    private static final long MINUTE_NANOS = 60_000_000_000L;

    @TempDir
    private Path directory;

    private final Replica replica = new Replica();
    private final Queue<Runnable> writer = new ArrayDeque<>();
    private long nowNanos;
    private final SnapshotStore store = new SnapshotStore(writer::add, () -> nowNanos);

    @BeforeEach
    void open() throws IOException {
        RaftStorage storage = RaftStorage.newBuilder()
                .setDirectory(directory.toFile())
                .setOption(RaftStorage.StartupOption.FORMAT)
                .setStorageFreeSpaceMin(SizeInBytes.valueOf(0))
                .build();
        storage.initialize();
        store.open(storage);
        storage.close();
    }

    private Path snapshotAt(long index) {
        return directory.resolve("sm").resolve("snapshot.1_" + index);
    }

    private boolean save(long index) {
        var _ = begin(index);
        write();
        return finish() == index;
    }

    /** Finishes the snapshot in progress, and returns the newest snapshot's index or -1. */
    private long finish() {
        store.finish();
        SnapshotInfo newest = store.latest();
        return newest == null ? -1 : newest.getIndex();
    }

    private CompletableFuture<?> begin(long index) {
        return store.begin(TermIndex.valueOf(1, index), replica::copy).toCompletableFuture();
    }

    private void write() {
        while (!writer.isEmpty()) {
            writer.remove().run();
        }
    }

    private void apply(long index, Decision... decisions) {
        replica.apply(new LogEntry.Decisions(0, index, List.of(decisions)), index, nowNanos);
    }

    private static Decision grant(String key, long token) {
        return new Decision.Granted(KeySet.of(Key.of(key)), token, 1, MINUTE_NANOS, null);
    }

    @Test
    void entriesAppliedDuringAWriteAreNotInTheSnapshot() throws IOException {
        apply(1, grant("a", 1), grant("b", 2));
        long checksum = replica.checksum();
        CompletableFuture<?> written = begin(1);
        apply(2, new Decision.Ended(KeySet.of(Key.of("a")), 1, Decision.Cause.RELEASED), grant("c", 3));
        assertThat(store.isWriting()).isTrue();

        write();

        assertThat(written).isCompleted();
        assertThat(finish()).isOne();
        Replica restarted = new Replica();
        restarted.load(store.load().orElseThrow().copy());
        assertThat(restarted.checksum()).isEqualTo(checksum);
        assertThat(restarted.copy().holders())
                .extracting(InitialHolder::fencingToken)
                .containsExactlyInAnyOrder(1L, 2L);
    }

    @Test
    void aWrittenSnapshotIsTheNewestByTheTimeTheNextStarts() {
        var _ = begin(7);
        write();
        assertThat(store.isWriting()).isFalse();
        assertThat(store.latestBytes()).isZero();

        var _ = begin(8);

        assertThat(store.latestBytes()).isEqualTo(snapshotAt(7).toFile().length());
    }

    @Test
    void aSnapshotInProgressIsDiscardedForTheLeadersSnapshot() throws IOException {
        var _ = begin(7);
        write();
        Files.copy(snapshotAt(7), snapshotAt(90));
        MD5FileUtil.computeAndSaveMd5ForFile(snapshotAt(90).toFile());

        assertThat(store.load().orElseThrow().at().getIndex()).isEqualTo(90);
        assertThat(finish()).isEqualTo(90);
    }

    @Test
    void aSnapshotOnAFullDiskLeavesNoFileAndIsRetriedAfterAMinute() throws IOException {
        assumeTrue(Files.exists(FULL), "there is no /dev/full to stand for a full disk");
        Files.createSymbolicLink(Path.of(snapshotAt(7) + ".partial"), FULL);
        assertThat(save(7)).isFalse();
        try (Stream<Path> left = Files.list(directory.resolve("sm"))) {
            assertThat(left).isEmpty();
        }

        nowNanos += MINUTE_NANOS - 1;
        assertThat(save(8)).isFalse();
        nowNanos += 1;
        assertThat(save(8)).isTrue();
        assertThat(snapshotAt(8)).exists();
    }

    @Test
    void aPartlyWrittenSnapshotIsDeletedAtTheNextStart() throws IOException {
        Path cut = Files.writeString(Path.of(snapshotAt(7) + ".partial"), "half");
        open();

        assertThat(cut).doesNotExist();
    }
}
