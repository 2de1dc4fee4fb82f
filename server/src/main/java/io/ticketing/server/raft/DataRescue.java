package io.ticketing.server.raft;

import io.ticketing.file.WholeFile;
import io.ticketing.server.config.ClusterConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a node's data again from memory after its files were lost. The data includes the term and every entry that the
 * node has acknowledged, so the node may vote again after its restart. Call {@link #prepare} before the log closes, and
 * {@link #finish} afterwards. This class is thread-safe.
 */
final class DataRescue {
    private static final Logger LOG = LoggerFactory.getLogger(DataRescue.class);
    private static final Duration COPY_WAIT = Duration.ofSeconds(5);

    private final ClusterConfig cluster;
    private final RaftServer.Division division;
    private final RaftNodeComponents components;
    private Optional<Memory> memory = Optional.empty();

    private record Memory(LockStateMachine.Applied applied, List<LogEntryProto> entries, long term) {}

    DataRescue(ClusterConfig cluster, RaftServer.Division division, RaftNodeComponents components) {
        this.cluster = cluster;
        this.division = division;
        this.components = components;
    }

    /**
     * Like {@link #prepare}, for the thread that writes the log. That thread must not wait for long, because an append
     * that holds Ratis' monitor may be waiting for it.
     */
    void prepareBriefly(String loss) {
        try {
            var _ = Thread.ofPlatform()
                    .daemon()
                    .name("ticketing-rescue-copy")
                    .start(() -> prepare(loss))
                    .join(COPY_WAIT);
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        }
    }

    /** Copies what Ratis forgets when its log closes, unless that has been done. */
    synchronized void prepare(String loss) {
        if (memory.isPresent()) {
            return;
        }
        try {
            if (components.guard().isDirectoryInPlace()) {
                // The remaining files may look complete, and this process may be killed before it has replaced them.
                forbidStart(loss);
            }
        } catch (IOException failed) {
            LOG.debug("Cannot mark the data as incomplete: {}", failed.toString());
        }
        try {
            memory = Optional.of(read());
        } catch (IOException | RuntimeException incomplete) {
            LOG.debug("The log is no longer in memory.", incomplete);
        }
    }

    private Memory read() throws IOException {
        LockStateMachine.Applied applied = components.machine().applied();
        RaftLog log = division.getRaftLog();
        List<LogEntryProto> entries = new ArrayList<>();
        // Appends hold this monitor, so no leader can replace entries meanwhile.
        synchronized (division) {
            long flushed = components.guard().flushedIndex();
            long first = applied.state().progress().appliedIndex() + 1;
            // A log lacks flushed entries only if a leader has overruled them. A closed log throws instead.
            long last = first > flushed ? flushed : Math.min(flushed, log.getNextIndex() - 1);
            for (long index = first; index <= last; index++) {
                entries.add(Objects.requireNonNull(log.get(index)));
            }
            return new Memory(applied, entries, division.getInfo().getCurrentTerm());
        }
    }

    /**
     * Writes the data. The node must have released its data directory.
     *
     * @return a message for the operator: what was lost, whether it was written again, and what to do
     */
    synchronized String finish(String loss) {
        try (DataDirectory _ = openAgain()) {
            // A loss can be found while the log closes. The log is not needed if all of its entries were applied.
            prepare(loss);
            String aside = writeOrForbidStart(loss)
                    .map(kept -> " The files that it found there are now in " + kept + ".")
                    .orElse("");
            return loss + " The server has stopped, and has written its data to " + cluster.dataDirectory()
                    + " again from memory, so no lock is lost." + aside
                    + " Keep clean-up jobs away from that directory, and start the server again.";
        } catch (IOException failed) {
            return loss + " The server has stopped, and could not write its data again ("
                    + LogOpenErrors.rootMessage(failed) + "). " + LogOpenErrors.adviceAfterDamage(cluster);
        }
    }

    private DataDirectory openAgain() throws IOException {
        Path directory = cluster.dataDirectory();
        if (Files.isSymbolicLink(directory) && Files.notExists(directory)) {
            // Create no parents, because they may belong to a disk that is no longer mounted.
            Files.createDirectory(directory.resolveSibling(Files.readSymbolicLink(directory)));
        }
        return DataDirectory.open(cluster);
    }

    private Optional<Path> writeOrForbidStart(String loss) throws IOException {
        try {
            return write(memory.orElseThrow(() -> new IOException("a part of the log was no longer in memory")));
        } catch (IOException failed) {
            forbidStart(loss);
            throw failed;
        }
    }

    private Optional<Path> write(Memory data) throws IOException {
        StagedData staged = new StagedData(cluster);
        LockStateMachine.Applied applied = data.applied();
        if (applied.at().isPresent()) {
            staged.writeSnapshot(applied.at().get(), applied.state());
        }
        staged.writeLog(data.entries());
        staged.metadata().writeTerm(data.term());
        components.machine().writeMissingFiles(staged.files());
        components.safetyRules().writeMissingFiles(staged.files());
        new GrantAgesFile(staged.files().grantAges(), components.nanoTime(), Uptime::now)
                .write(components.replica().grantTimes());
        return staged.install();
    }

    /** Makes every start fail with advice, because a service manager would start the server without its locks. */
    private void forbidStart(String loss) throws IOException {
        NodeFiles files = NodeFiles.of(cluster);
        Files.createDirectories(files.directory());
        Files.deleteIfExists(files.reserve());
        WholeFile.write(files.removed(), loss + " " + LogOpenErrors.adviceAfterDamage(cluster));
    }
}
