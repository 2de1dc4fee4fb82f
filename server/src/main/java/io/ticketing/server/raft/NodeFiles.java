package io.ticketing.server.raft;

import io.ticketing.file.WholeFile;
import io.ticketing.server.config.ClusterConfig;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.apache.ratis.util.FileUtils;

/**
 * The paths of a node's files. Ratis owns {@link #log} and {@link #snapshots} and ignores the other files.
 *
 * @param directory the storage directory of the Raft group
 */
record NodeFiles(Path directory) {
    static NodeFiles of(ClusterConfig cluster) {
        return new NodeFiles(RaftSettings.directoryOf(cluster)
                .resolve(RaftPeers.groupIdOf(cluster).getUuid().toString()));
    }

    Path log() {
        return directory.resolve("current");
    }

    Path snapshots() {
        return directory.resolve("sm");
    }

    /** Lists the segments of the log, oldest first. */
    List<LogSegmentFile> logSegments() throws IOException {
        return filesIn(log()).stream()
                .flatMap(path -> LogSegmentFile.of(path).stream())
                .sorted(Comparator.comparingLong(LogSegmentFile::first))
                .toList();
    }

    /** Lists a directory, which is empty if it does not exist. */
    static List<Path> filesIn(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        } catch (NoSuchFileException | NotDirectoryException none) {
            return List.of();
        } catch (UncheckedIOException failed) {
            throw failed.getCause();
        }
    }

    /**
     * Writes a small file unless it exists. It never replaces a file, so it cannot undo a write of the file's usual
     * writer.
     *
     * @return the file if it was written
     */
    static List<Path> writeIfMissing(Path file, WholeFile.Contents contents) throws IOException {
        if (Files.exists(file)) {
            return List.of();
        }
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            contents.writeTo(Channels.newOutputStream(channel));
            channel.force(true);
        }
        WholeFile.flushDirectory(file.resolveSibling("."));
        return List.of(file);
    }

    /**
     * Deletes partly received snapshots. Ratis creates a directory for each transfer, and never removes it if the
     * transfer is aborted.
     */
    void deleteIncomingSnapshots() throws IOException {
        FileUtils.deleteFully(directory.resolve("tmp"));
    }

    /**
     * Returns the path of a marker file that means "this node may not vote yet". The file exists from a start without
     * data until {@link VoterAdmissionPolicy} lets the node vote.
     */
    Path notAdmitted() {
        return directory.resolve("not-admitted");
    }

    /** Returns the file that explains why the node must not start with this data, such as its removal from the cluster. */
    Path removed() {
        return directory.resolve("removed.txt");
    }

    Path memberAddresses() {
        return directory.resolve("member-addresses");
    }

    Path termCeiling() {
        return directory.resolve("term-ceiling");
    }

    Path grantAges() {
        return directory.resolve("grant-ages");
    }

    Path reserve() {
        return directory.resolve("reserve");
    }

    Path flushProbe() {
        return directory.resolve("flush-probe");
    }

    Path roomProbe() {
        return directory.resolve("room-probe");
    }
}
