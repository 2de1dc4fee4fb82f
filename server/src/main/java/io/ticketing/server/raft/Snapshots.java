package io.ticketing.server.raft;

import io.ticketing.file.WholeFile;
import io.ticketing.server.replica.Replica;
import io.ticketing.server.replica.SnapshotCodec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.ratis.io.MD5Hash;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.util.MD5FileUtil;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Snapshots of the replica as files, one for each, whole or not there at all. One at a time is written, beside the thread that applies
 * entries: nobody would be answered while that one wrote a million holders. Used on that thread unless a method says otherwise.
 */
final class Snapshots {
    private static final Logger LOG = LoggerFactory.getLogger(Snapshots.class);
    /** A disk without room for it has none a moment later either, and each attempt takes the room that the log needs. */
    private static final long BACK_OFF_NANOS = 60_000_000_000L;

    private final SimpleStateMachineStorage storage = new SimpleStateMachineStorage();
    private final Executor writer;
    private final LongSupplier nanoTime;
    private @Nullable Metadata metadata;
    private volatile @Nullable Path incoming;
    private volatile @Nullable LogEntryProto members;
    /** The storage's own may be one that it has found on the disk before its digest was there. */
    private volatile @Nullable SingleFileSnapshotInfo latest;
    /** The one that was begun and not yet finished; it comes to nothing where it cannot be written. */
    private volatile @Nullable CompletableFuture<Optional<SingleFileSnapshotInfo>> writing;

    private OptionalLong failedNanos = OptionalLong.empty();

    Snapshots(Executor writer, LongSupplier nanoTime) {
        this.writer = writer;
        this.nanoTime = nanoTime;
    }

    /** A snapshot and its place in the log. */
    record Loaded(TermIndex at, Replica.Copy copy) {}

    void open(RaftStorage raftStorage) throws IOException {
        storage.init(raftStorage);
        metadata = new Metadata(raftStorage.getStorageDir().getCurrentDir().toPath());
        incoming = raftStorage.getStorageDir().getTmpDir().toPath();
        WholeFile.tidy(storage.getSnapshotFile(0, 0).toPath().resolveSibling("."));
    }

    /** This entry, which tells the members, was applied. */
    void membersAre(LogEntryProto configuration) {
        members = configuration;
    }

    StateMachineStorage storage() {
        return storage;
    }

    /** From any thread. */
    @Nullable
    SingleFileSnapshotInfo latest() {
        return latest;
    }

    /** The size of the newest, 0 when there is none. */
    long latestBytes() {
        SingleFileSnapshotInfo newest = latest;
        return newest == null ? 0 : newest.getFile().getFileSize();
    }

    /** Whether the writer is busy with one. */
    boolean isWriting() {
        var begun = writing;
        return begun != null && !begun.isDone();
    }

    /**
     * Finishes the one before, and begins the next. One that cannot be written is no harm but a longer log; for a minute after it
     * none is tried.
     *
     * @return completes, on any thread, when {@link #finish} has nothing to wait for
     */
    CompletionStage<?> begin(TermIndex at, Supplier<Replica.Copy> replica) {
        finish();
        if (isBackingOff()) {
            return CompletableFuture.completedStage(Optional.empty());
        }
        var begun = beginWriting(at, replica.get());
        writing = begun;
        return begun;
    }

    private boolean isBackingOff() {
        return failedNanos.isPresent() && nanoTime.getAsLong() - failedNanos.getAsLong() < BACK_OFF_NANOS;
    }

    private CompletableFuture<Optional<SingleFileSnapshotInfo>> beginWriting(TermIndex at, Replica.Copy copy) {
        Path file = storage.getSnapshotFile(at.getTerm(), at.getIndex()).toPath();
        LogEntryProto configuration = members;
        try {
            if (metadata != null && configuration != null) {
                // Ratis passes over a failure to write this, and after the snapshot the log may not tell it any more.
                // Not on the writer's thread, where it could replace newer members.
                metadata.writeMembers(configuration);
            }
            return CompletableFuture.supplyAsync(() -> write(at, copy, file), writer);
        } catch (IOException failed) {
            warn(file, failed);
            return CompletableFuture.completedFuture(Optional.empty());
        }
    }

    private static Optional<SingleFileSnapshotInfo> write(TermIndex at, Replica.Copy copy, Path file) {
        try {
            WholeFile.write(file, out -> SnapshotCodec.write(copy, out));
            MD5Hash digest = MD5FileUtil.computeMd5ForFile(file.toFile());
            MD5FileUtil.saveMD5File(file.toFile(), digest);
            return Optional.of(new SingleFileSnapshotInfo(new FileInfo(file, digest), at));
        } catch (IOException failed) {
            warn(file, failed);
            return Optional.empty();
        }
    }

    private static void warn(Path file, IOException failed) {
        LOG.warn(
                "the snapshot {} cannot be written ({}); the log grows until it can, see that its disk has room",
                file,
                failed.getMessage());
    }

    /** Waits for the one that was begun, if any, and makes it the newest. */
    void finish() {
        var begun = writing;
        if (begun != null) {
            begun.join()
                    .ifPresentOrElse(
                            written -> latest = written, () -> failedNanos = OptionalLong.of(nanoTime.getAsLong()));
            writing = null;
        }
    }

    /** Returns when nothing is being written. From any thread. */
    void awaitWriter() {
        var begun = writing;
        if (begun != null) {
            begun.exceptionally(_ -> Optional.empty()).join();
        }
    }

    /** Ratis does not flush one that has come from the leader, and drops the log that it stands for. From any thread. */
    void flushIncoming() throws IOException {
        try (Stream<Path> files = Files.walk(Objects.requireNonNull(incoming))) {
            for (SnapshotFile file :
                    files.flatMap(path -> SnapshotFile.of(path).stream()).toList()) {
                file.flush();
            }
        }
    }

    /** The newest on the disk, or empty when there is none. One that was begun is given up. */
    Optional<Loaded> load() throws IOException {
        awaitWriter();
        writing = null;
        SingleFileSnapshotInfo found = storage.loadLatestSnapshot();
        latest = found;
        return found == null ? Optional.empty() : Optional.of(read(found));
    }

    private Loaded read(SingleFileSnapshotInfo info) throws IOException {
        SnapshotFile file = new SnapshotFile(info.getFile().getPath(), info.getIndex());
        // One that came from the leader has just got this name.
        file.flush();
        return new Loaded(info.getTermIndex(), file.read(nanoTime.getAsLong()));
    }
}
