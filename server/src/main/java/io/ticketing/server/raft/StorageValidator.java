package io.ticketing.server.raft;

import io.ticketing.file.WholeFile;
import io.ticketing.server.replica.EntryCodec;
import io.ticketing.server.replica.Replica;
import io.ticketing.server.replica.SharedGrantees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.util.function.CheckedFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Validates and repairs a node's data before Ratis starts. After some kinds of damage Ratis silently starts with empty
 * state. A node must not do that: it could vote twice in a term, or become leader without entries that it had
 * acknowledged.
 */
final class StorageValidator {
    private static final Logger LOG = LoggerFactory.getLogger(StorageValidator.class);

    private final NodeFiles files;
    private final RaftMetadataFiles metadata;

    StorageValidator(NodeFiles files) {
        this.files = files;
        this.metadata = new RaftMetadataFiles(files.log());
    }

    /** Returns whether the node has been started before. */
    boolean wasStartedBefore() {
        return metadata.exists();
    }

    /**
     * Validates all files, and repairs what can be repaired without losing data.
     *
     * @param committedIndex the index of an entry that the data is known to have contained, or -1
     * @throws CorruptDataException if the node must not start with this data
     */
    void check(long committedIndex) throws IOException {
        restoreSnapshots();
        long neededIndex = committedIndex > coveredIndex() ? committedIndex : -1;
        long lastLogged = checkLog(file -> file.check(neededIndex));
        checkReaches(committedIndex, lastLogged);
        if (wasStartedBefore() || hasData()) {
            repairMetadata();
            metadata.check();
            dropLogBeforeSnapshot(lastLogged);
            checkNoGap();
            repairDigests();
        }
    }

    private void checkReaches(long committedIndex, long lastLogged) throws IOException {
        long reached = Math.max(lastLogged, coveredIndex());
        if (reached < committedIndex) {
            List<LogSegmentFile> segments = files.logSegments();
            boolean hasOpenSegment =
                    !segments.isEmpty() && segments.getLast().last().isEmpty();
            throw new CorruptDataException(
                    hasOpenSegment ? segments.getLast().path() : files.log(),
                    "lacks entry " + (reached + 1) + ", which this server had committed. A log file was deleted,"
                            + " emptied or overwritten with an older copy");
        }
    }

    /** Ratis needs consecutive segments even where the snapshot has made them needless. */
    private void checkNoGap() throws IOException {
        List<LogSegmentFile> segments = files.logSegments();
        for (int i = 1; i < segments.size(); i++) {
            LogSegmentFile before = segments.get(i - 1);
            if (!before.last().equals(OptionalLong.of(segments.get(i).first() - 1))) {
                throw new CorruptDataException(
                        before.path(),
                        "is not continued by the next log file, "
                                + segments.get(i).path().getFileName()
                                + ". A file was deleted, or one from an older copy was added");
            }
        }
    }

    /** Ratis reads the digests of all snapshots, although it loads only the newest. */
    private void repairDigests() throws IOException {
        for (SnapshotFile snapshot : snapshots()) {
            snapshot.repairDigest();
        }
    }

    /**
     * Restores the snapshot directory after a crash during a snapshot install. Ratis moves that directory aside before
     * it puts the received snapshot in its place.
     */
    private void restoreSnapshots() throws IOException {
        String aside = files.snapshots().getFileName() + ".tmp";
        Optional<Path> newest = NodeFiles.filesIn(files.directory()).stream()
                .filter(path -> path.getFileName().toString().startsWith(aside))
                .max(Comparator.naturalOrder());
        if (newest.isPresent() && Files.notExists(files.snapshots())) {
            Files.move(newest.get(), files.snapshots());
            LOG.warn(
                    "This node stopped while it was receiving a snapshot. It continues from its own snapshots, which"
                            + " were restored from {}.",
                    newest.get());
        }
    }

    /**
     * Deletes a log that ends before the snapshot, which a crash just after a snapshot install leaves behind. Ratis
     * would keep the open segment but never append to it again.
     */
    private void dropLogBeforeSnapshot(long lastLogged) throws IOException {
        if (lastLogged < coveredIndex()) {
            for (LogSegmentFile file : files.logSegments()) {
                LOG.warn(
                        "{} is being deleted, because this node's snapshot is newer and contains all of it.",
                        file.path());
                Files.delete(file.path());
                WholeFile.flushDirectory(files.log());
            }
        }
    }

    /** Returns whether a log segment or a snapshot exists, whether valid or not. */
    boolean hasData() throws IOException {
        return !files.logSegments().isEmpty() || newestSnapshot().isPresent();
    }

    private void repairMetadata() throws IOException {
        OptionalLong ceiling = TermCeiling.read(files.termCeiling());
        if (metadata.hasLostVote() && ceiling.isPresent()) {
            metadata.writeTerm(ceiling.getAsLong());
            LOG.warn(
                    "The file with this node's term and vote is incomplete, as happens on a full disk. The node"
                            + " continues from term {}, which is safe because it has never voted in a later term.",
                    ceiling.getAsLong());
        }
        if (metadata.hasLostMembers()
                && entriesAfterSnapshot().stream().anyMatch(LogEntryProto::hasConfigurationEntry)) {
            metadata.deleteMembers();
        }
    }

    /**
     * Applies the snapshot and the whole log to an empty lock state, including final entries that may not have been
     * committed. It changes no file.
     *
     * @return the term and index of the last entry in the snapshot or the log; the index is -1 if there is none
     * @throws CorruptDataException if the data is corrupt
     */
    TermIndex replay(Replica replica, long nowNanos) throws IOException {
        long lastLogged = checkLog(LogSegmentFile::lastCompleteIndex);
        SharedGrantees grantees = new SharedGrantees();
        long term = 0;
        Optional<SnapshotFile> snapshot = newestSnapshot();
        if (snapshot.isPresent()) {
            replica.load(snapshot.get().read(nowNanos));
            term = SimpleStateMachineStorage.getTermIndexFromSnapshotFile(
                            snapshot.get().path().toFile())
                    .getTerm();
        }
        for (LogEntryProto entry : entriesAfterSnapshot()) {
            term = entry.getTerm();
            if (entry.hasStateMachineLogEntry()) {
                replica.apply(
                        EntryCodec.decode(
                                entry.getStateMachineLogEntry().getLogData().toByteArray(), grantees),
                        entry.getIndex(),
                        nowNanos);
            }
        }
        return TermIndex.valueOf(term, Math.max(lastLogged, coveredIndex()));
    }

    private List<LogEntryProto> entriesAfterSnapshot() throws IOException {
        long covered = coveredIndex();
        List<LogEntryProto> entries = new ArrayList<>();
        for (LogSegmentFile file : files.logSegments()) {
            file.entries().stream().filter(entry -> entry.getIndex() > covered).forEach(entries::add);
        }
        return entries;
    }

    /**
     * Validates the snapshot and the log segments. Returns the index of the last log entry, or -1 if there are no
     * segments.
     */
    private long checkLog(CheckedFunction<LogSegmentFile, Long, IOException> validator) throws IOException {
        Optional<SnapshotFile> snapshot = newestSnapshot();
        long covered = -1;
        if (snapshot.isPresent()) {
            snapshot.get().check();
            covered = snapshot.get().index();
        }
        long last = -1;
        for (LogSegmentFile file : files.logSegments()) {
            checkStart(file, last, covered);
            last = validator.apply(file);
        }
        return last;
    }

    private static void checkStart(LogSegmentFile file, long lastLogged, long lastInSnapshot) throws IOException {
        if (file.first() <= lastLogged) {
            throw new CorruptDataException(
                    file.path(),
                    "begins at entry " + file.first() + ", which is in another log file too. Files from an older copy"
                            + " were mixed with the server's own");
        }
        long covered = Math.max(lastLogged, lastInSnapshot);
        if (file.first() > covered + 1) {
            throw new CorruptDataException(
                    file.path(),
                    "begins at entry " + file.first() + ", but the entries directly after entry " + covered
                            + " are missing");
        }
    }

    private long coveredIndex() throws IOException {
        return newestSnapshot().map(SnapshotFile::index).orElse(-1L);
    }

    private Optional<SnapshotFile> newestSnapshot() throws IOException {
        return snapshots().stream().max(Comparator.comparingLong(SnapshotFile::index));
    }

    private List<SnapshotFile> snapshots() throws IOException {
        return NodeFiles.filesIn(files.snapshots()).stream()
                .flatMap(path -> SnapshotFile.of(path).stream())
                .toList();
    }
}
