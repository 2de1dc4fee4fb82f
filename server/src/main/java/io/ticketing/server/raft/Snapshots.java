package io.ticketing.server.raft;

import io.ticketing.file.WholeFile;
import io.ticketing.server.replica.Replica;
import io.ticketing.server.replica.SnapshotCodec;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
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

/** Snapshots of the replica as files, one for each, whole or not there at all. */
final class Snapshots {
    private static final Logger LOG = LoggerFactory.getLogger(Snapshots.class);
    /** A disk without room for it has none a moment later either, and each attempt keeps entries from being applied. */
    private static final long BACK_OFF_NANOS = 60_000_000_000L;

    private final SimpleStateMachineStorage storage = new SimpleStateMachineStorage();
    private final LongSupplier nanoTime;
    private @Nullable Metadata metadata;
    private volatile @Nullable LogEntryProto members;
    private OptionalLong failedNanos = OptionalLong.empty();

    Snapshots(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** A snapshot and its place in the log. */
    record Loaded(TermIndex at, Replica.Copy copy) {}

    void open(RaftStorage raftStorage) throws IOException {
        storage.init(raftStorage);
        metadata = new Metadata(raftStorage.getStorageDir().getCurrentDir().toPath());
        WholeFile.tidy(storage.getSnapshotFile(0, 0).toPath().resolveSibling("."));
    }

    /** This entry, which tells the members, was applied. */
    void membersAre(LogEntryProto configuration) {
        members = configuration;
    }

    StateMachineStorage storage() {
        return storage;
    }

    @Nullable
    SingleFileSnapshotInfo latest() {
        return storage.getLatestSnapshot();
    }

    /** The size of the newest, 0 when there is none. */
    long latestBytes() {
        SingleFileSnapshotInfo latest = latest();
        return latest == null ? 0 : latest.getFile().getFileSize();
    }

    /**
     * Writes a snapshot. One that cannot be written is no harm but a longer log; for a minute after it none is tried.
     *
     * @return whether it is there
     */
    boolean save(TermIndex at, Supplier<Replica.Copy> copy) {
        if (isBackingOff()) {
            return false;
        }
        Path file = storage.getSnapshotFile(at.getTerm(), at.getIndex()).toPath();
        try {
            write(at, copy.get(), file);
            failedNanos = OptionalLong.empty();
            return true;
        } catch (IOException failed) {
            failedNanos = OptionalLong.of(nanoTime.getAsLong());
            LOG.warn(
                    "the snapshot {} cannot be written ({}); the log grows until it can, see that its disk has room",
                    file,
                    failed.getMessage());
            return false;
        }
    }

    private boolean isBackingOff() {
        return failedNanos.isPresent() && nanoTime.getAsLong() - failedNanos.getAsLong() < BACK_OFF_NANOS;
    }

    private void write(TermIndex at, Replica.Copy copy, Path file) throws IOException {
        LogEntryProto configuration = members;
        if (metadata != null && configuration != null) {
            // Ratis passes over a failure to write this, and after the snapshot the log may not tell it any more.
            metadata.writeMembers(configuration);
        }
        WholeFile.write(file, out -> SnapshotCodec.write(copy, out));
        MD5Hash digest = MD5FileUtil.computeMd5ForFile(file.toFile());
        MD5FileUtil.saveMD5File(file.toFile(), digest);
        storage.updateLatestSnapshot(new SingleFileSnapshotInfo(new FileInfo(file, digest), at));
    }

    /** The newest on the disk, or empty when there is none. */
    Optional<Loaded> load() throws IOException {
        SingleFileSnapshotInfo found = storage.loadLatestSnapshot();
        return found == null ? Optional.empty() : Optional.of(read(found));
    }

    private Loaded read(SingleFileSnapshotInfo info) throws IOException {
        SnapshotFile file = new SnapshotFile(info.getFile().getPath(), info.getIndex());
        return new Loaded(info.getTermIndex(), file.read(nanoTime.getAsLong()));
    }
}
