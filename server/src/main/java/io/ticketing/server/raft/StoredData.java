package io.ticketing.server.raft;

import io.ticketing.file.WholeFile;
import io.ticketing.server.replica.EntryCodec;
import io.ticketing.server.replica.Replica;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a node finds on its disk when it starts. Ratis makes a fresh start of some kinds of damage without a word; a node must
 * not: it could vote a second time, or lead without what it had promised.
 */
final class StoredData {
    private static final Logger LOG = LoggerFactory.getLogger(StoredData.class);

    private final NodeFiles files;
    private final Metadata metadata;

    StoredData(NodeFiles files) {
        this.files = files;
        this.metadata = new Metadata(files.log());
    }

    /** Whether this node was there before. */
    boolean isThere() {
        return metadata.isThere();
    }

    /**
     * Reads everything, and mends what can be mended without a loss.
     *
     * @throws DamagedData if the node must not start with it
     */
    void check() throws IOException {
        restoreSnapshots();
        if (isThere() || hasData()) {
            long lastLogged = checkLog();
            mendMetadata();
            metadata.check();
            dropLogBeforeSnapshot(lastLogged);
        }
    }

    /** Ratis moves the snapshots aside to put one that it has received in their place; the node may have ended in between. */
    private void restoreSnapshots() throws IOException {
        String aside = files.snapshots().getFileName() + ".tmp";
        Optional<Path> newest = filesIn(files.directory()).stream()
                .filter(path -> path.getFileName().toString().startsWith(aside))
                .max(Comparator.naturalOrder());
        if (newest.isPresent() && Files.notExists(files.snapshots())) {
            Files.move(newest.get(), files.snapshots());
            LOG.warn(
                    "This node ended while it received a snapshot, and goes on from its own, which were in {}.",
                    newest.get());
        }
    }

    /**
     * Of a node that ended just after it had received a snapshot. Ratis would keep the open file, and never append to it again.
     */
    private void dropLogBeforeSnapshot(long lastLogged) throws IOException {
        if (lastLogged < newestSnapshot().map(SnapshotFile::index).orElse(-1L)) {
            for (LogSegmentFile file : logFiles()) {
                LOG.warn("{} ends before this node's snapshot, which has all of it; it is deleted.", file.path());
                Files.delete(file.path());
                WholeFile.flushDirectory(files.log());
            }
        }
    }

    /** Whether there is a log or a snapshot, sound or not. */
    boolean hasData() throws IOException {
        return !logFiles().isEmpty() || newestSnapshot().isPresent();
    }

    private void mendMetadata() throws IOException {
        OptionalLong ceiling = TermCeiling.in(files.termCeiling());
        if (metadata.hasLostVote() && ceiling.isPresent()) {
            metadata.writeTerm(ceiling.getAsLong());
            LOG.warn(
                    "The file of this node's term and vote was not written whole, as on a full disk. The node goes on"
                            + " from term {}, above any that it has voted in.",
                    ceiling.getAsLong());
        }
        if (metadata.hasLostMembers()
                && entriesAfterSnapshot().stream().anyMatch(LogEntryProto::hasConfigurationEntry)) {
            metadata.deleteMembers();
        }
    }

    /**
     * Applies snapshot and log to an empty replica, also the last entries, of which this node may not know whether they were committed.
     *
     * @return the highest term in them
     * @throws DamagedData if they are not what was written
     */
    long replay(Replica replica, long nowNanos) throws IOException {
        var _ = checkLog();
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
                                entry.getStateMachineLogEntry().getLogData().toByteArray()),
                        entry.getIndex(),
                        nowNanos);
            }
        }
        return term;
    }

    private List<LogEntryProto> entriesAfterSnapshot() throws IOException {
        long covered = newestSnapshot().map(SnapshotFile::index).orElse(-1L);
        List<LogEntryProto> entries = new ArrayList<>();
        for (LogSegmentFile file : logFiles()) {
            file.entries().stream().filter(entry -> entry.getIndex() > covered).forEach(entries::add);
        }
        return entries;
    }

    /** Returns the index of the last entry in the log's files, -1 without any. */
    private long checkLog() throws IOException {
        Optional<SnapshotFile> snapshot = newestSnapshot();
        long covered = -1;
        if (snapshot.isPresent()) {
            snapshot.get().check();
            covered = snapshot.get().index();
        }
        long last = -1;
        for (LogSegmentFile file : logFiles()) {
            last = checked(file, Math.max(covered, last));
        }
        return last;
    }

    private static long checked(LogSegmentFile file, long covered) throws IOException {
        if (file.first() > covered + 1) {
            throw new DamagedData(
                    file.path(),
                    "begins at entry " + file.first() + ", and what comes after entry " + covered + " is missing");
        }
        return file.check();
    }

    private List<LogSegmentFile> logFiles() throws IOException {
        return filesIn(files.log()).stream()
                .flatMap(path -> LogSegmentFile.of(path).stream())
                .sorted(Comparator.comparingLong(LogSegmentFile::first))
                .toList();
    }

    private Optional<SnapshotFile> newestSnapshot() throws IOException {
        return filesIn(files.snapshots()).stream()
                .flatMap(path -> SnapshotFile.of(path).stream())
                .max(Comparator.comparingLong(SnapshotFile::index));
    }

    private static List<Path> filesIn(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        }
    }
}
