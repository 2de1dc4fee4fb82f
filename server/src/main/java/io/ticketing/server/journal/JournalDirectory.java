package io.ticketing.server.journal;

import com.google.protobuf.ByteString;
import io.ticketing.file.FileIdentity;
import io.ticketing.file.WholeFile;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.server.history.PrivateFiles;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The journal's files. The methods block, so use this class only on the thread for the journal's disk. */
final class JournalDirectory {
    /** The space to leave for a Raft log. It is less than the history leaves, so that the history makes way first. */
    static final long RESERVE_BYTES = 256L << 20;

    private static final Logger LOG = LoggerFactory.getLogger(JournalDirectory.class);
    private static final String PREFIX = "entries.v";
    private static final String LOCK = "journal.lock";

    private final Path path;
    private final Path file;
    private final Optional<Path> dataDirectory;
    private final ToLongFunction<Path> freeBytes;
    private @Nullable FileChannel lock;
    private @Nullable FileIdentity lockFile;

    /** The size of the file as this process has left it. */
    private long bytes;

    private boolean isFlushed = true;

    JournalDirectory(Path path, Optional<Path> dataDirectory, ToLongFunction<Path> freeBytes) {
        this.path = path;
        this.dataDirectory = dataDirectory;
        this.file = path.resolve(PREFIX + JournalFormat.VERSION);
        this.freeBytes = freeBytes;
    }

    Path path() {
        return path;
    }

    /** Passes on the file's entries, and returns its size. */
    long load(Consumer<JournalEntry> entries) throws IOException {
        claim();
        WholeFile.tidy(path);
        warnOfOtherFormats();
        if (Files.notExists(file)) {
            Files.createFile(file, PrivateFiles.permissions(file, "rw-------"));
            WholeFile.flushDirectory(path);
        }
        try (InputStream in = Files.newInputStream(file)) {
            int damaged = JournalFormat.read(in, entries);
            if (damaged > 0) {
                LOG.warn(
                        "{} has damaged parts ({}), whose entries are lost. The other entries are kept.",
                        file,
                        damaged);
            }
        }
        bytes = Files.size(file);
        return bytes;
    }

    private void warnOfOtherFormats() throws IOException {
        try (DirectoryStream<Path> all = Files.newDirectoryStream(path, PREFIX + "{?,??}")) {
            for (Path other : all) {
                if (!other.equals(file)) {
                    LOG.warn(
                            "{} has a newer format, so this version neither shows nor changes it. The journal goes on in {}.",
                            other,
                            file.getFileName());
                }
            }
        }
    }

    /**
     * Appends entries, and returns the file's size. They then survive the end of the process.
     *
     * @param flush whether everything so far shall also survive a power failure; this can delay a Raft log on the same disk
     */
    long append(List<ByteString> entries, boolean flush) throws IOException {
        if (!isClaimed() || Files.notExists(file) || Files.size(file) != bytes) {
            throw new IOException("its files were deleted, moved or changed");
        }
        if (entries.isEmpty() && isFlushed) {
            return bytes;
        }
        checkFreeSpace();
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.APPEND)) {
            OutputStream out = new BufferedOutputStream(Channels.newOutputStream(channel));
            write(entries, out);
            out.flush();
            if (flush) {
                channel.force(true);
            }
            isFlushed = flush;
            bytes = channel.size();
        }
        return bytes;
    }

    /** Replaces the file by one with these entries, and returns its size. A crash leaves the old file or the new one. */
    long rewrite(List<ByteString> entries) throws IOException {
        claim();
        checkFreeSpace();
        WholeFile.write(file, WholeFile.Readers.OWNER, out -> write(entries, out));
        isFlushed = true;
        bytes = Files.size(file);
        return bytes;
    }

    private static void write(List<ByteString> entries, OutputStream out) throws IOException {
        for (ByteString entry : entries) {
            JournalFormat.write(entry, out);
        }
    }

    private void checkFreeSpace() throws IOException {
        if (freeBytes.applyAsLong(path) < RESERVE_BYTES) {
            throw new IOException("the disk has less than " + (RESERVE_BYTES >> 20) + " MiB free; free some space");
        }
    }

    private boolean isClaimed() throws IOException {
        return lockFile != null && lockFile.isInPlace();
    }

    private void claim() throws IOException {
        if (!isClaimed()) {
            close();
            PrivateFiles.createDirectory(path, dataDirectory);
            FileChannel channel =
                    FileChannel.open(path.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            lock = channel;
            PrivateFiles.lock(channel);
            lockFile = FileIdentity.of(path.resolve(LOCK));
        }
    }

    void close() {
        try (FileChannel _ = lock) {
            lock = null;
            lockFile = null;
        } catch (IOException failed) {
            LOG.debug("The lock on {} could not be released, and stays until the process exits.", path, failed);
        }
    }
}
