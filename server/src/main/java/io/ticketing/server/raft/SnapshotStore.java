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
 * Writes and loads snapshots of the replicated lock state. Each snapshot is one file, written atomically. One snapshot
 * at a time is written in the background, because no client would be answered while the thread that applies entries
 * wrote a million holders. Unless a method says otherwise, call it only on that thread.
 */
final class SnapshotStore {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotStore.class);
    /**
     * The pause after a failed snapshot. A full disk is still full a moment later, and each attempt uses space that the
     * log needs.
     */
    private static final long BACK_OFF_NANOS = 60_000_000_000L;

    private final SimpleStateMachineStorage storage = new SimpleStateMachineStorage();
    private final Executor writer;
    private final LongSupplier nanoTime;
    private @Nullable RaftMetadataFiles metadata;
    private volatile @Nullable Path incoming;
    private volatile @Nullable LogEntryProto members;
    /**
     * The newest snapshot. It is tracked here because Ratis' storage may find a snapshot on disk before its MD5 file
     * exists.
     */
    private volatile @Nullable SingleFileSnapshotInfo latest;
    /** The snapshot that was started and not yet passed to {@link #finish}. Its result is empty if the write failed. */
    private volatile @Nullable CompletableFuture<Optional<SingleFileSnapshotInfo>> writing;

    private OptionalLong failedNanos = OptionalLong.empty();

    SnapshotStore(Executor writer, LongSupplier nanoTime) {
        this.writer = writer;
        this.nanoTime = nanoTime;
    }

    /** A snapshot with the term and index of its last entry. */
    record Loaded(TermIndex at, Replica.Copy copy) {}

    void open(RaftStorage raftStorage) throws IOException {
        storage.init(raftStorage);
        metadata = new RaftMetadataFiles(
                raftStorage.getStorageDir().getCurrentDir().toPath());
        members = metadata.readMembers();
        incoming = raftStorage.getStorageDir().getTmpDir().toPath();
        WholeFile.tidy(storage.getSnapshotFile(0, 0).toPath().resolveSibling("."));
    }

    /** Records the most recently applied configuration entry. */
    void setConfiguration(LogEntryProto configuration) {
        members = configuration;
    }

    /** Returns the most recently applied configuration entry, if any. Any thread may call this. */
    Optional<LogEntryProto> configuration() {
        return Optional.ofNullable(members);
    }

    StateMachineStorage storage() {
        return storage;
    }

    /** Returns the newest snapshot, or null. Any thread may call this. */
    @Nullable
    SingleFileSnapshotInfo latest() {
        return latest;
    }

    /** Returns the size of the newest snapshot, or 0 if there is none. */
    long latestBytes() {
        SingleFileSnapshotInfo newest = latest;
        return newest == null ? 0 : newest.getFile().getFileSize();
    }

    boolean isWriting() {
        var begun = writing;
        return begun != null && !begun.isDone();
    }

    /**
     * Finishes the previous snapshot and starts the next. A failed write only makes the log grow longer, and no
     * snapshot is attempted for a minute afterwards.
     *
     * @return a future that completes, on any thread, when {@link #finish} would not block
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
                // Write the cluster's configuration file here, because Ratis ignores a failure to write it, and after
                // the snapshot the log may no longer contain the configuration. Do not do this on the snapshot writer's
                // thread, where it could overwrite a newer configuration.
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
                "the snapshot {} cannot be written ({}); the log keeps growing until a snapshot succeeds, so check"
                        + " the free disk space",
                file,
                failed.getMessage());
    }

    /** Waits for the snapshot in progress, if any, and makes it the newest one. */
    void finish() {
        var begun = writing;
        if (begun != null) {
            begun.join()
                    .ifPresentOrElse(
                            written -> latest = written, () -> failedNanos = OptionalLong.of(nanoTime.getAsLong()));
            writing = null;
        }
    }

    /** Blocks until no snapshot is being written. Any thread may call this. */
    void awaitWriter() {
        var begun = writing;
        if (begun != null) {
            begun.exceptionally(_ -> Optional.empty()).join();
        }
    }

    /**
     * Flushes a snapshot received from the leader. Ratis does not flush it, but still discards the log that it
     * replaces. Any thread may call this.
     */
    void flushIncoming() throws IOException {
        try (Stream<Path> files = Files.walk(Objects.requireNonNull(incoming))) {
            for (SnapshotFile file :
                    files.flatMap(path -> SnapshotFile.of(path).stream()).toList()) {
                file.flush();
            }
        }
    }

    /**
     * Loads the newest snapshot on disk, if any. It first waits for a snapshot in progress and discards that result.
     */
    Optional<Loaded> load() throws IOException {
        awaitWriter();
        writing = null;
        SingleFileSnapshotInfo found = storage.loadLatestSnapshot();
        latest = found;
        return found == null ? Optional.empty() : Optional.of(read(found));
    }

    private Loaded read(SingleFileSnapshotInfo info) throws IOException {
        SnapshotFile file = new SnapshotFile(info.getFile().getPath(), info.getIndex());
        // A snapshot from the leader has just been renamed to this path, and the rename must be durable.
        file.flush();
        return new Loaded(info.getTermIndex(), file.read(nanoTime.getAsLong()));
    }
}
