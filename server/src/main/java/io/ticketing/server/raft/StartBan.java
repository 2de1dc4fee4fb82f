package io.ticketing.server.raft;

import io.ticketing.file.FileIdentity;
import io.ticketing.file.WholeFile;
import io.ticketing.server.config.ClusterConfig;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A note in a data directory that makes every start fail until an operator has decided what to do. It keeps the
 * directory open, so that the note can also be left in a directory that has moved. This class is not thread-safe. See
 * {@code docs/adr/0036-a-server-that-doubts-its-data-waits-for-an-operator.md}.
 */
final class StartBan implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(StartBan.class);
    private static final String NOTE = "do-not-start.txt";

    private final ClusterConfig cluster;
    private final FileIdentity identity;
    private final DirectoryStream<Path> handle;

    @SuppressWarnings("StreamResourceLeak") // The handle stays open until close().
    StartBan(ClusterConfig cluster) throws IOException {
        this.cluster = cluster;
        this.identity = FileIdentity.of(cluster.dataDirectory());
        this.handle = Files.newDirectoryStream(cluster.dataDirectory());
    }

    /**
     * Checks that the data directory has no note.
     *
     * @throws IOException with the note's cause and advice, if it has one
     */
    static void check(ClusterConfig cluster) throws IOException {
        Path note = cluster.dataDirectory().resolve(NOTE);
        if (Files.exists(note)) {
            String text = new String(Files.readAllBytes(note), StandardCharsets.UTF_8).strip();
            // On a full disk, the file may have been created without its text.
            throw new IOException("The server does not start, because an earlier run left the note " + note + ". "
                    + (text.isEmpty() ? LogOpenErrors.adviceAfterDamage(cluster) : text));
        }
    }

    /**
     * Leaves the note at the configured path.
     *
     * @param cause a sentence that says what became of the data
     * @throws IOException if there is no note at the configured path afterwards
     */
    void impose(String cause) throws IOException {
        Path note = Files.createDirectories(cluster.dataDirectory()).resolve(NOTE);
        try {
            var _ = NodeFiles.writeIfMissing(
                    note, WholeFile.Contents.of(cause + " Do not just delete this note. " + advice() + "\n"));
        } catch (IOException failed) {
            if (!Files.exists(note)) {
                throw failed;
            }
        }
        try {
            // Without a mark, an empty directory would pass for a first start once the note is gone.
            new CommitMark(cluster.dataDirectory()).raiseTo(0);
        } catch (IOException failed) {
            LOG.warn(
                    "Only {} prevents a start without the locks, because the directory could not be marked ({}). Do not delete that note.",
                    note,
                    LogOpenErrors.rootMessage(failed));
        }
    }

    /** Returns what an operator must do before a server starts at the configured path again. */
    String advice() {
        String ifMoved = "If the directory was only moved, look for " + NOTE + " in its new place, which says how to"
                + " keep the locks. Do not start with a copy, which may lack grants. ";
        return (isInPlace() ? "" : ifMoved) + LogOpenErrors.adviceAfterDamage(cluster);
    }

    private boolean isInPlace() {
        try {
            return identity.isInPlace();
        } catch (IOException unreachable) {
            return false;
        }
    }

    /** Leaves a note in the server's own directory, if that is no longer at the configured path. */
    void markIfMoved() {
        if (isInPlace() || !(handle instanceof SecureDirectoryStream<Path> moved)) {
            return;
        }
        String text =
                "This directory was moved away from " + cluster.dataDirectory().toAbsolutePath()
                        + " while its server was running. If that server has run with another directory since, this one is"
                        + " outdated and could grant a held key again, so never use it. Otherwise it has all locks: delete "
                        + NOTE
                        + " from it, and start the server with this directory. Before you move it back, remove any directory that the server has made at the old path.\n";
        try (SeekableByteChannel note =
                moved.newByteChannel(Path.of(NOTE), Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE))) {
            WholeFile.Contents.of(text).writeTo(Channels.newOutputStream(note));
            if (note instanceof FileChannel file) {
                file.force(true);
            }
        } catch (IOException deletedOrMarked) {
            LOG.debug("No note was written to the former data directory: {}", deletedOrMarked.toString());
        }
    }

    void lift() throws IOException {
        Files.deleteIfExists(cluster.dataDirectory().resolve(NOTE));
    }

    @Override
    public void close() throws IOException {
        handle.close();
    }
}
