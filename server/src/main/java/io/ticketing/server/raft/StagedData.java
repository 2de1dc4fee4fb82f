package io.ticketing.server.raft;

import io.ticketing.file.WholeFile;
import io.ticketing.server.config.ClusterConfig;
import io.ticketing.server.replica.Replica;
import io.ticketing.server.replica.SnapshotCodec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;

/**
 * A node's complete data, written beside its present data and then put in that data's place. The caller must have locked
 * the data directory, and Ratis must not be running. This class is not thread-safe.
 */
final class StagedData {
    private final ClusterConfig cluster;
    private final NodeFiles files;

    StagedData(ClusterConfig cluster) throws IOException {
        this.cluster = cluster;
        this.files = new NodeFiles(Files.createTempDirectory(cluster.dataDirectory(), "new-history-"));
        Files.createDirectory(files.snapshots());
        Files.createDirectory(files.log());
    }

    NodeFiles files() {
        return files;
    }

    RaftMetadataFiles metadata() {
        return new RaftMetadataFiles(files.log());
    }

    void writeSnapshot(TermIndex at, Replica.Copy state) throws IOException {
        String name = SimpleStateMachineStorage.getSnapshotFileName(at.getTerm(), at.getIndex());
        WholeFile.write(files.snapshots().resolve(name), out -> SnapshotCodec.write(state, out));
    }

    /**
     * Makes this the node's data. If that is interrupted, the old data remains complete, either in place or in a backup
     * directory.
     *
     * @return the directory to which the old data was moved, if there was any
     */
    Optional<Path> install() throws IOException {
        Path current = NodeFiles.of(cluster).directory();
        Files.createDirectories(RaftSettings.directoryOf(cluster));
        Optional<Path> kept = Optional.empty();
        if (Files.exists(current)) {
            Path aside = Files.createTempDirectory(cluster.dataDirectory(), "given-up-");
            Files.move(current, aside.resolve(current.getFileName()));
            kept = Optional.of(aside);
        }
        Files.move(files.directory(), current);
        WholeFile.flushDirectory(RaftSettings.directoryOf(cluster));
        WholeFile.flushDirectory(cluster.dataDirectory());
        return kept;
    }
}
