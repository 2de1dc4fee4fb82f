package io.ticketing.server.history;

import com.google.protobuf.ByteString;
import io.ticketing.problem.Problem;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores each segment of the server's history in a file that is named after the segment's start time. The methods do
 * not throw: a failed write is retried later, as long as the segment is still in memory. Other files in the directory
 * are left alone.
 */
public final class HistoryDirectory {
    /** The disk space to leave free for a cluster's Raft log, which may be on the same disk and matters more. */
    static final long RESERVE_BYTES = 512L * 1024 * 1024;

    private static final Logger LOG = LoggerFactory.getLogger(HistoryDirectory.class);
    private static final String LOCK = "history.lock";
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final DateTimeFormatter NAME = DateTimeFormatter.ofPattern(
                    "'history-'uuuuMMdd'T'HHmmss.SSS'Z.rec'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private final Path path;
    private final HistoryLimits limits;
    private final ToLongFunction<Path> freeBytes;
    private final NavigableMap<Long, SegmentFile> files = new TreeMap<>();
    private @Nullable FileChannel lock;
    private long writingStartNanos = Long.MIN_VALUE;
    private int writtenBytes;
    private boolean isFailing;
    private boolean hasDeletedInVain;
    private long retryNanos;

    /**
     * The file of one segment.
     *
     * @param isOffered false if the file is dated after this server's start because the clock was set back; such a file
     *     is not sent to observers
     */
    private record SegmentFile(Path path, long bytes, boolean isOffered) {}

    HistoryDirectory(Path path, HistoryLimits limits, ToLongFunction<Path> freeBytes) {
        this.path = path;
        this.limits = limits;
        this.freeBytes = freeBytes;
    }

    /**
     * Returns why the history could not be written to this directory and how to fix that, or empty if it could be
     * written. It creates nothing, and releases the directory's lock immediately.
     */
    public static Optional<String> problemOf(Path path) {
        Path nearest = path.toAbsolutePath();
        while (!Files.exists(nearest, LinkOption.NOFOLLOW_LINKS) && nearest.getParent() != null) {
            nearest = nearest.getParent();
        }
        if (!Files.isDirectory(nearest) || !Files.isWritable(nearest)) {
            return Optional.of(nearest + " is not a writable directory; choose another one with --history");
        }
        try {
            if (Files.exists(path.resolve(LOCK))) {
                try (FileChannel channel = FileChannel.open(path.resolve(LOCK), StandardOpenOption.WRITE)) {
                    lock(channel);
                }
            }
            checkFreeSpace(nearest.toFile().getUsableSpace());
            return Optional.empty();
        } catch (IOException failed) {
            return Optional.of(Problem.from(failed).toString());
        }
    }

    /** Writes the parts of these segments that are not on disk yet, and deletes the files that exceed the limits. */
    void update(NavigableMap<Long, Segment> memory, long nowNanos, long wallMillis) {
        if (isFailing && nowNanos < retryNanos) {
            return;
        }
        try {
            if (lock == null || !Files.isDirectory(path)) {
                open(memory, nowNanos, wallMillis);
            }
            trim(nowNanos);
            for (Segment segment : memory.tailMap(writingStartNanos).values()) {
                write(segment);
                trim(nowNanos);
            }
            if (isFailing) {
                LOG.info("Writing the history to {} works again.", path);
            }
            isFailing = false;
        } catch (IOException | UncheckedIOException failed) {
            if (!isFailing) {
                LOG.warn(
                        "The history cannot be written to {}: {}. The server keeps the history in memory and will retry. Locks are not affected.",
                        path,
                        Problem.from(failed));
            }
            isFailing = true;
            retryNanos = nowNanos + RETRY_NANOS;
            writtenBytes = 0;
        }
    }

    private void open(NavigableMap<Long, Segment> memory, long nowNanos, long wallMillis) throws IOException {
        close();
        files.clear();
        writingStartNanos = Long.MIN_VALUE;
        if (!Files.isDirectory(path)) {
            Files.createDirectories(path, withPermissions("rwx------"));
        }
        FileChannel channel = FileChannel.open(path.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        lock = channel;
        try (Stream<Path> all = Files.list(path)) {
            lock(channel);
            long ownStartNanos = memory.isEmpty() ? nowNanos : memory.firstKey();
            all.forEach(file -> startMillis(file).ifPresent(millis -> {
                long startNanos = nowNanos - TimeUnit.MILLISECONDS.toNanos(wallMillis - millis);
                files.put(startNanos, new SegmentFile(file, file.toFile().length(), startNanos < ownStartNanos));
            }));
        } catch (IOException | UncheckedIOException failed) {
            close();
            throw failed;
        }
    }

    /**
     * Returns the attribute that gives a new file or directory these POSIX permissions, or none on other file systems.
     * History files are private to their owner, because they contain data that the observer token protects and an
     * existing directory may be readable by everyone.
     */
    private FileAttribute<?>[] withPermissions(String permissions) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix")
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
                }
                : new FileAttribute<?>[0];
    }

    private static void checkFreeSpace(long freeBytes) throws IOException {
        if (freeBytes < RESERVE_BYTES) {
            throw new IOException("the disk has less than 512 MiB free; free some space");
        }
    }

    private static void lock(FileChannel channel) throws IOException {
        if (!tryLock(channel)) {
            throw new IOException("another server uses it; give each server its own --history directory");
        }
    }

    private static boolean tryLock(FileChannel channel) throws IOException {
        try {
            return channel.tryLock() != null;
        } catch (OverlappingFileLockException inThisProcess) {
            return false;
        }
    }

    private static OptionalLong startMillis(Path file) {
        try {
            return OptionalLong.of(
                    NAME.parse(file.getFileName().toString(), Instant::from).toEpochMilli());
        } catch (DateTimeParseException notOurs) {
            return OptionalLong.empty();
        }
    }

    private void write(Segment segment) throws IOException {
        if (segment.startNanos() != writingStartNanos) {
            writingStartNanos = segment.startNanos();
            writtenBytes = 0;
        }
        ByteString rest = segment.bytes().substring(writtenBytes);
        freeSpaceFor(rest.size());
        if (segment.bytes().size() > limits.diskBytes()) {
            writingStartNanos++;
            throw new IOException("a single file would exceed --history-size; raise that limit");
        }
        Path file =
                path.resolve(NAME.format(Instant.ofEpochMilli(segment.header().startWallMillis())));
        files.put(segment.startNanos(), new SegmentFile(file, segment.bytes().size(), true));
        if (writtenBytes == 0) {
            Files.deleteIfExists(file);
            Files.createFile(file, withPermissions("rw-------"));
        }
        try (OutputStream out = Files.newOutputStream(file, StandardOpenOption.APPEND)) {
            rest.writeTo(out);
        }
        writtenBytes = segment.bytes().size();
    }

    /**
     * Deletes the oldest history files when the disk is nearly full, so that a small disk keeps recent history and not
     * old history. It deletes nothing if all files together would not free enough, or if the last deletion freed
     * nothing, as happens with file system snapshots.
     */
    private void freeSpaceFor(int bytes) throws IOException {
        long lackingBytes = RESERVE_BYTES + bytes - freeBytes.applyAsLong(path);
        if (lackingBytes > 0) {
            if (!hasDeletedInVain && lackingBytes <= finishedBytes()) {
                hasDeletedInVain = true;
                deleteFinished(lackingBytes);
            }
            checkFreeSpace(freeBytes.applyAsLong(path) - bytes);
        }
        hasDeletedInVain = false;
    }

    private void trim(long nowNanos) throws IOException {
        while (!files.isEmpty() && files.firstKey() < nowNanos - limits.age().toNanos()) {
            delete(files.firstKey());
        }
        long bytes = files.values().stream().mapToLong(SegmentFile::bytes).sum();
        if (bytes > limits.diskBytes()) {
            deleteFinished(bytes - limits.diskBytes());
        }
    }

    /**
     * Deletes history files, except the one being written, until this many bytes have been freed or no other file is
     * left.
     */
    private void deleteFinished(long bytes) throws IOException {
        long leftBytes = bytes;
        for (var file : finished()) {
            if (leftBytes > 0) {
                leftBytes -= file.getValue().bytes();
                delete(file.getKey());
            }
        }
    }

    private long finishedBytes() {
        return finished().stream().mapToLong(file -> file.getValue().bytes()).sum();
    }

    /**
     * Returns all history files except the one being written, in the order of deletion: first those that are dated in
     * the future and so are never sent to observers, then the oldest.
     */
    private List<Map.Entry<Long, SegmentFile>> finished() {
        return files.entrySet().stream()
                .filter(file -> file.getKey() != writingStartNanos)
                .map(Map.Entry::copyOf)
                .sorted(Comparator.comparing(file -> file.getValue().isOffered()))
                .toList();
    }

    private void delete(long startNanos) throws IOException {
        Files.deleteIfExists(Objects.requireNonNull(files.get(startNanos)).path());
        files.remove(startNanos);
    }

    Optional<Long> startNanos() {
        return offered().map(Map.Entry::getKey).findFirst();
    }

    Map<Long, Long> sizes() {
        return offered().collect(Collectors.toMap(Map.Entry::getKey, file -> file.getValue()
                .bytes()));
    }

    private Stream<Map.Entry<Long, SegmentFile>> offered() {
        return files.entrySet().stream().filter(file -> file.getValue().isOffered());
    }

    ByteString read(long startNanos, int offset, int length) {
        SegmentFile file = files.get(startNanos);
        if (file == null) {
            return ByteString.EMPTY;
        }
        try (InputStream in = Files.newInputStream(file.path())) {
            in.skipNBytes(offset);
            return ByteString.copyFrom(in.readNBytes(length));
        } catch (IOException unreadable) {
            LOG.debug("{} cannot be read and is left out of the history.", file.path(), unreadable);
            return ByteString.EMPTY;
        }
    }

    void close() {
        try (FileChannel _ = lock) {
            lock = null;
        } catch (IOException failed) {
            LOG.debug("The lock on {} could not be released, and stays until the process exits.", path, failed);
        }
    }
}
