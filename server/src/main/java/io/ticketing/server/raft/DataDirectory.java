package io.ticketing.server.raft;

import io.ticketing.file.TextFile;
import io.ticketing.file.UnreadableText;
import io.ticketing.file.WholeFile;
import io.ticketing.server.config.ClusterConfig;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A node's data directory, which it has to itself while this is open: the log of two writers would be no log. */
public final class DataDirectory implements AutoCloseable {
    private static final String LOCK = "node.lock";
    private static final String OWNER = "node.txt";
    private static final Pattern ADDRESS_NAME = Pattern.compile(".+-\\d{3,5}");
    private static final int MOST_OWNER_BYTES = 64 << 10;

    private final FileChannel channel;

    private DataDirectory(FileChannel channel) {
        this.channel = channel;
    }

    /**
     * Makes the directory if it is not there, locks it, and sees that it is this node's own.
     *
     * @throws IOException with a sentence for people: it is in use, another node's, or not to be written
     */
    public static DataDirectory open(ClusterConfig cluster) throws IOException {
        Path directory = cluster.dataDirectory();
        Optional<String> renamed = whyRenamed(cluster);
        if (renamed.isPresent()) {
            throw new IOException(renamed.get());
        }
        try {
            Files.createDirectories(directory);
        } catch (IOException failed) {
            throw new IOException(
                    "Cannot make the data directory " + directory + " (" + failed
                            + "); name one that can be written with --data-dir.",
                    failed);
        }
        FileChannel channel =
                FileChannel.open(directory.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            lock(channel, directory);
            claim(directory, ownerOf(cluster));
            return new DataDirectory(channel);
        } catch (IOException refused) {
            channel.close();
            throw refused;
        }
    }

    /** What {@link #open} leaves in a directory. */
    static List<Path> ownFilesIn(Path directory) {
        return List.of(directory.resolve(LOCK), directory.resolve(OWNER));
    }

    /** Why {@link #open} would fail, or empty. Makes nothing, and lets go at once of what it locks. */
    public static Optional<String> problemOf(ClusterConfig cluster) {
        Path directory = cluster.dataDirectory();
        Optional<String> renamed = whyRenamed(cluster);
        if (renamed.isPresent()) {
            return renamed;
        }
        if (!Files.exists(directory)) {
            return canBeMade(directory)
                    ? Optional.empty()
                    : Optional.of("The data directory " + directory
                            + " is not there and cannot be made; name one that can be written with --data-dir.");
        }
        if (!Files.isDirectory(directory) || !Files.isWritable(directory)) {
            return Optional.of("The data directory " + directory
                    + " is none that this user can write; name another with --data-dir.");
        }
        try {
            checkLock(directory);
            checkOwner(directory, ownerOf(cluster));
            NodeEnd.checkNotRemoved(NodeFiles.of(cluster));
            return Optional.empty();
        } catch (IOException refused) {
            return Optional.of(String.valueOf(refused.getMessage()));
        }
    }

    /**
     * A directory that is named after the node's address is a new one when that changes, and nodes that all start empty found a cluster
     * that grants the held keys again. This finds the one of before, but no copy that has the present name in its own.
     */
    private static Optional<Path> formerOf(ClusterConfig cluster) {
        Path directory = cluster.dataDirectory().toAbsolutePath();
        String name = String.valueOf(directory.getFileName());
        boolean isNamedAfterAddress = cluster.self().clients().values().stream()
                .anyMatch(address -> ClusterConfig.directoryNameOf(address).equals(name));
        if (!isNamedAfterAddress || cluster.joins() || Files.exists(directory.resolve(OWNER))) {
            return Optional.empty();
        }
        try (Stream<Path> beside = Files.list(directory.getParent())) {
            return beside.filter(other ->
                            ADDRESS_NAME.matcher(other.getFileName().toString()).matches())
                    .filter(other -> !other.getFileName().toString().matches(".*" + Pattern.quote(name) + "(\\D.*)?"))
                    .filter(other -> hasDataOf(cluster, other))
                    .findFirst();
        } catch (IOException noneBeside) {
            return Optional.empty();
        }
    }

    private static boolean hasDataOf(ClusterConfig cluster, Path directory) {
        Path within = cluster.dataDirectory().relativize(NodeFiles.of(cluster).directory());
        try {
            return readOwner(directory.resolve(OWNER)).equals(ownerOf(cluster).strip())
                    && new StoredData(new NodeFiles(directory.resolve(within))).hasData();
        } catch (IOException ofNoNode) {
            return false;
        }
    }

    private static Optional<String> whyRenamed(ClusterConfig cluster) {
        return formerOf(cluster)
                .map(former -> "This node's data are in " + former
                        + ", and with its new address it would start without them in " + cluster.dataDirectory()
                        + ". Rename the first to the second;"
                        + " but if it is a backup, or of a cluster that has ended, move it elsewhere.");
    }

    private static boolean canBeMade(Path directory) {
        Path above = directory.toAbsolutePath().getParent();
        while (above != null && !Files.exists(above)) {
            above = above.getParent();
        }
        return above != null && Files.isDirectory(above) && Files.isWritable(above);
    }

    private static void checkLock(Path directory) throws IOException {
        Path file = directory.resolve(LOCK);
        if (Files.exists(file)) {
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
                lock(channel, directory);
            }
        }
    }

    private static void lock(FileChannel channel, Path directory) throws IOException {
        if (tryLock(channel) == null) {
            throw new IOException("The data directory " + directory
                    + " is in use by another process; stop that one, or name another directory with --data-dir.");
        }
    }

    private static @Nullable FileLock tryLock(FileChannel channel) throws IOException {
        try {
            return channel.tryLock();
        } catch (OverlappingFileLockException ours) {
            return null;
        }
    }

    private static String ownerOf(ClusterConfig cluster) {
        return "slot " + cluster.slot() + " of cluster "
                + Peers.groupOf(cluster).getGroupId().getUuid() + "\n";
    }

    private static void claim(Path directory, String owner) throws IOException {
        Path file = directory.resolve(OWNER);
        if (isUnclaimed(file)) {
            WholeFile.write(file, owner);
        }
        checkOwner(directory, owner);
    }

    /** An empty file is one whose words were lost with the power. */
    private static boolean isUnclaimed(Path file) throws IOException {
        return !Files.exists(file) || Files.size(file) == 0;
    }

    private static void checkOwner(Path directory, String owner) throws IOException {
        Path file = directory.resolve(OWNER);
        if (isUnclaimed(file)) {
            return;
        }
        String found = readOwner(file);
        if (!found.equals(owner.strip())) {
            throw new IOException("The data directory " + directory + " belongs to " + found + ", not to "
                    + owner.strip() + "; name this node's own with --data-dir, or move that one away.");
        }
    }

    private static String readOwner(Path file) throws IOException {
        try {
            return TextFile.read(file, MOST_OWNER_BYTES).strip();
        } catch (UnreadableText damaged) {
            throw new IOException(
                    damaged.sentence(file.toString())
                            + " If the data directory is this node's own, you may delete that file.",
                    damaged);
        }
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
