package io.ticketing.server.raft;

import io.ticketing.file.FileIdentity;
import io.ticketing.file.TextFile;
import io.ticketing.file.UnreadableText;
import io.ticketing.file.WholeFile;
import io.ticketing.protocol.IdentityFingerprint;
import io.ticketing.server.config.ClusterConfig;
import io.ticketing.server.config.PortClaim;
import io.ticketing.server.history.PrivateFiles;
import io.ticketing.server.net.TransientStartException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Holds an exclusive lock on a node's data directory, because two writers would corrupt the log. */
public final class DataDirectory implements AutoCloseable {
    private static final String LOCK = "node.lock";
    private static final String OWNER = "node.txt";
    private static final String SINGLE_SERVER = "a single server";
    private static final Pattern ADDRESS_NAME = Pattern.compile(".+-\\d{3,5}");
    private static final int MAX_OWNER_BYTES = 64 << 10;

    private final ClusterConfig cluster;
    private final StartBan ban;
    private FileChannel channel;
    private FileIdentity lockFile;

    private DataDirectory(ClusterConfig cluster, FileChannel channel) throws IOException {
        this.cluster = cluster;
        this.channel = channel;
        this.lockFile = FileIdentity.of(cluster.dataDirectory().resolve(LOCK));
        this.ban = new StartBan(cluster);
    }

    /**
     * Creates the directory if necessary, locks it, and checks that it belongs to this node.
     *
     * @throws IOException with a message for the user if the directory is in use, belongs to another node, or is not
     *     writable. It is a {@link TransientStartException} if the disk is full, read-only or not mounted.
     */
    public static DataDirectory open(ClusterConfig cluster) throws IOException {
        Path directory = cluster.dataDirectory();
        Optional<String> renamed = whyRenamed(cluster);
        if (renamed.isPresent()) {
            throw new IOException(renamed.get());
        }
        FileChannel channel = prepare(cluster);
        try {
            // Check which server the directory belongs to before locking it. If it belongs to another running server,
            // the error must not advise stopping that server.
            checkOwner(directory, ownerOf(cluster));
            lock(channel, cluster);
            claim(cluster);
            return new DataDirectory(cluster, channel);
        } catch (IOException refused) {
            channel.close();
            throw refused;
        }
    }

    /** Creates the directory and opens its lock file. */
    private static FileChannel prepare(ClusterConfig cluster) throws IOException {
        Path directory = cluster.dataDirectory();
        Optional<String> forbidden = whyNotWritable(cluster);
        if (forbidden.isPresent()) {
            throw Files.isRegularFile(directory)
                    ? new IOException(forbidden.get())
                    : new TransientStartException(forbidden.get(), null);
        }
        try {
            if (cluster.isPlainServer()) {
                // Nobody has chosen this place, and the log has keys and fencing tokens.
                PrivateFiles.createDirectory(directory);
            } else {
                Files.createDirectories(directory);
            }
            return FileChannel.open(directory.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        } catch (AccessDeniedException denied) {
            throw new IOException(
                    "This user may not write " + denied.getFile()
                            + ". Make the server's user the owner of the data directory. If this server has not run before, you can instead "
                            + cluster.wayOut(),
                    denied);
        } catch (IOException failed) {
            throw LogOpenErrors.ofUnwritableDisk(cluster, failed);
        }
    }

    private static Optional<String> whyNotWritable(ClusterConfig cluster) {
        Path directory = cluster.dataDirectory();
        boolean isThere = Files.exists(directory);
        if (isThere ? Files.isDirectory(directory) && Files.isWritable(directory) : canBeMade(directory)) {
            return Optional.empty();
        }
        Optional<String> link = brokenLinkTo(directory);
        return Optional.of(link.orElse("The data directory " + directory
                        + (isThere ? " cannot be written by this user." : " does not exist and cannot be created."))
                + " If this server has run before, it needs that directory: mount it, or "
                + (link.isPresent() ? "repair the link." : "fix its permissions.")
                + " Otherwise " + cluster.wayOut());
    }

    private static Optional<String> brokenLinkTo(Path directory) {
        return nearestEntry(directory)
                .filter(Files::isSymbolicLink)
                .filter(Files::notExists)
                .map(link -> "The data directory " + directory + " does not exist, because the link " + link
                        + " leads nowhere.");
    }

    /** Returns the files that {@link #open} creates in a directory. */
    static List<Path> ownFilesIn(Path directory) {
        return List.of(directory.resolve(LOCK), directory.resolve(OWNER));
    }

    /** Returns the reason why {@link #open} would fail, if any. It creates nothing, and holds the lock only briefly. */
    public static Optional<String> problemOf(ClusterConfig cluster) {
        Path directory = cluster.dataDirectory();
        Optional<String> problem = whyRenamed(cluster).or(() -> whyNotWritable(cluster));
        if (problem.isPresent()) {
            return problem;
        }
        try {
            checkOwner(directory, ownerOf(cluster));
            checkLock(cluster);
            RaftNodeFactory.checkMayStart(cluster);
            return Optional.empty();
        } catch (IOException refused) {
            return Optional.of(String.valueOf(refused.getMessage()));
        }
    }

    /**
     * Finds the data directory that this node used before its address changed. The default directory is named after the
     * address, so a new address means an empty directory. If all nodes start empty, they bootstrap a new cluster that
     * grants held keys again. Directories whose names contain the current name are treated as backups and ignored.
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

    /**
     * Looks for a standalone server's data one directory level above or below its configured directory. The two are
     * easily confused: a path in {@code --data-dir} is the data directory itself, but the same path in the environment
     * is the parent of the data directory.
     */
    private static Optional<Path> formerOfSingleServer(ClusterConfig server) {
        Path directory = server.dataDirectory().toAbsolutePath();
        Path former = directory.endsWith(ClusterConfig.DIRECTORY_OF_SINGLE_SERVER)
                ? directory.getParent()
                : directory.resolve(ClusterConfig.DIRECTORY_OF_SINGLE_SERVER);
        return Optional.ofNullable(former)
                .filter(other -> Files.notExists(directory.resolve(OWNER)) && hasDataOf(server, other));
    }

    private static boolean hasDataOf(ClusterConfig cluster, Path directory) {
        Path within = cluster.dataDirectory().relativize(NodeFiles.of(cluster).directory());
        try {
            return readOwner(directory.resolve(OWNER)).equals(ownerOf(cluster).strip())
                    && new StorageValidator(new NodeFiles(directory.resolve(within))).hasData();
        } catch (IOException ofNoNode) {
            return false;
        }
    }

    private static Optional<String> whyRenamed(ClusterConfig cluster) {
        if (cluster.isSingleServer()) {
            return formerOfSingleServer(cluster)
                    .map(former -> "This server's locks are in " + former + ", but it would start without them in "
                            + cluster.dataDirectory() + ". Specify the first directory with --data-dir.");
        }
        return formerOf(cluster)
                .map(former -> "This node's data is in " + former
                        + ", but with its new address it would start without that data in "
                        + cluster.dataDirectory()
                        + ". Rename the first directory to the second. If the first directory is a backup or"
                        + " belongs to a retired cluster, move it elsewhere instead.");
    }

    private static boolean canBeMade(Path directory) {
        return nearestEntry(directory)
                .filter(Files::isDirectory)
                .filter(Files::isWritable)
                .isPresent();
    }

    private static Optional<Path> nearestEntry(Path directory) {
        Path above = directory.toAbsolutePath();
        // A link that leads nowhere is in the way, although its target does not exist.
        while (above != null && !Files.exists(above, LinkOption.NOFOLLOW_LINKS)) {
            above = above.getParent();
        }
        return Optional.ofNullable(above);
    }

    private static void checkLock(ClusterConfig cluster) throws IOException {
        Path file = cluster.dataDirectory().resolve(LOCK);
        if (Files.exists(file)) {
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
                lock(channel, cluster);
            }
        }
    }

    private static void lock(FileChannel channel, ClusterConfig cluster) throws IOException {
        if (tryLock(channel) == null) {
            throw new IOException("The data directory " + cluster.dataDirectory()
                    + " is in use by another process. Wait until that process has stopped. If this is a"
                    + " different server, give it its own directory with --data-dir.");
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
        return cluster.isSingleServer()
                ? SINGLE_SERVER + "\n"
                : "slot " + cluster.slot() + " of cluster "
                        + RaftPeers.groupIdOf(cluster).getUuid() + "\n";
    }

    private static void claim(ClusterConfig cluster) throws IOException {
        Path directory = cluster.dataDirectory();
        checkOwner(directory, ownerOf(cluster));
        try {
            if (isUnclaimed(directory.resolve(OWNER))) {
                WholeFile.write(directory.resolve(OWNER), ownerOf(cluster));
            }
            if (cluster.claim().isPresent()) {
                WholeFile.write(
                        PortClaim.fileIn(directory),
                        cluster.claim().get().addedTo(directory).contents());
            }
        } catch (IOException failed) {
            throw LogOpenErrors.ofUnwritableDisk(cluster, failed);
        }
    }

    private List<Path> writeMissingPorts() throws IOException {
        return cluster.claim().isPresent()
                ? NodeFiles.writeIfMissing(
                        PortClaim.fileIn(cluster.dataDirectory()),
                        cluster.claim().get().contents())
                : List.of();
    }

    /**
     * Returns whether the file that names the directory's server is missing or empty. A power failure can leave the
     * file empty.
     */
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
            throw new IOException(
                    "The data directory " + directory + " belongs to " + found + ", not to " + owner.strip()
                            + ". Do not delete it, because it may contain locks. " + adviceForOtherOwner(found));
        }
    }

    private static String adviceForOtherOwner(String found) {
        return found.equals(SINGLE_SERVER)
                ? "Give this node its own directory with --data-dir. To move the single server's locks into a"
                        + " cluster, see"
                        + " \"ticketing members found --help\"."
                : "The slot is determined by --self, and the cluster by " + IdentityFingerprint.VARIABLE
                        + " or else by --peers. Restore their previous values, or specify this server's own"
                        + " directory with"
                        + " --data-dir.";
    }

    private static String readOwner(Path file) throws IOException {
        try {
            return TextFile.read(file, MAX_OWNER_BYTES).strip();
        } catch (UnreadableText damaged) {
            throw new IOException(
                    damaged.sentence(file.toString())
                            + " If the data directory is this node's own, you may delete that file.",
                    damaged);
        }
    }

    /** Locks and claims the directory again if the files for that are gone, and returns those files. */
    synchronized List<Path> writeMissingFiles() throws IOException {
        List<Path> written = new ArrayList<>(NodeFiles.writeIfMissing(
                cluster.dataDirectory().resolve(OWNER), WholeFile.Contents.of(ownerOf(cluster))));
        written.addAll(writeMissingPorts());
        if (!lockFile.isInPlace()) {
            channel.close();
            channel = FileChannel.open(lockFile.path(), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            lock(channel, cluster);
            lockFile = FileIdentity.of(lockFile.path());
            written.add(lockFile.path());
        }
        return written;
    }

    /**
     * The outcome of {@link #banStart}.
     *
     * @param isInForce whether a start at the configured path will fail
     * @param sentence a message for the operator: what happened and what to do
     */
    public record Ban(boolean isInForce, String sentence) {}

    /**
     * Makes later starts fail until an operator has decided what to do. It may be repeated.
     *
     * @param cause a sentence that says what became of the data
     */
    public synchronized Ban banStart(String cause) {
        ban.markIfMoved();
        try {
            if (!belongsToAnother()) {
                ban.impose(cause);
                leadRestartToBan();
            }
            return new Ban(
                    true, cause + " The server has stopped, and does not start again by itself. " + ban.advice());
        } catch (IOException failed) {
            return new Ban(
                    false,
                    cause + " The server has stopped serving, but cannot leave a note that prevents a restart. "
                            + brokenLinkTo(cluster.dataDirectory())
                                    .orElse("The system reports: " + LogOpenErrors.rootMessage(failed) + ".")
                            + " The process therefore waits until you stop it. " + ban.advice());
        }
    }

    private void leadRestartToBan() {
        try {
            var _ = writeMissingPorts();
        } catch (IOException full) {
            // A restart then finds the directory by its name.
        }
    }

    /** Returns whether the path now leads to another node's directory, in which this server cannot start anyway. */
    private boolean belongsToAnother() {
        try {
            String found = readOwner(cluster.dataDirectory().resolve(OWNER));
            return !found.isEmpty() && !found.equals(ownerOf(cluster).strip());
        } catch (IOException unclaimed) {
            return false;
        }
    }

    /** Forgets what was known about the former data, which an operator has had replaced. */
    synchronized void acceptNewData() throws IOException {
        new CommitMark(cluster.dataDirectory()).delete();
        ban.lift();
        WholeFile.flushDirectory(cluster.dataDirectory());
    }

    @Override
    public synchronized void close() throws IOException {
        try (ban) {
            channel.close();
        }
    }
}
