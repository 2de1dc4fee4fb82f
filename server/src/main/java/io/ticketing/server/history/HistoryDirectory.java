package io.ticketing.server.history;

import com.google.protobuf.ByteString;
import io.ticketing.file.FileIdentity;
import io.ticketing.problem.Problem;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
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
import java.util.Set;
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
 *
 * <p>A name is all that dates a file after a restart, so the names follow a correction of the clock.
 */
public final class HistoryDirectory {
    /** The disk space to leave free for the server's log, which may be on the same disk and matters more. */
    static final long RESERVE_BYTES = 512L * 1024 * 1024;

    private static final Logger LOG = LoggerFactory.getLogger(HistoryDirectory.class);
    private static final String LOCK = "history.lock";
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long CHECK_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** The wall clock has been set if it moves this much more or less than the monotonic clock. */
    private static final long JUMP_MILLIS = 2_000;

    private static final DateTimeFormatter NAME = DateTimeFormatter.ofPattern(
                    "'history-'uuuuMMdd'T'HHmmss.SSS'Z.rec'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private final Path path;
    private final HistoryLimits limits;
    private final ToLongFunction<Path> freeBytes;
    private final NavigableMap<Long, SegmentFile> files = new TreeMap<>();
    private @Nullable FileChannel lock;
    private @Nullable FileIdentity lockFile;
    private long writingStartNanos = Long.MIN_VALUE;

    /** When this process began its history. */
    private long ownStartNanos = Long.MAX_VALUE;

    /** The time of the last update. */
    private long nowNanos;

    /** The wall-clock time at which the monotonic clock was 0, as of the last update. */
    private long originMillis;

    private long checkNanos;
    private boolean isFailing;
    private boolean hasDeletedInVain;
    private long retryNanos;

    /**
     * The file of one segment.
     *
     * @param isInherited whether the file is from an earlier process, so that only the wall clock tells its age
     */
    private record SegmentFile(Path path, long bytes, boolean isInherited) {}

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
                    PrivateFiles.lock(channel);
                }
            }
            checkFreeSpace(nearest.toFile().getUsableSpace());
            return Optional.empty();
        } catch (IOException failed) {
            return Optional.of(Problem.from(failed).toString());
        }
    }

    /** Writes the parts of these segments that are not on disk yet, and deletes the files that exceed the limits. */
    void update(NavigableMap<Long, Segment> memory, long atNanos, long wallMillis) {
        nowNanos = atNanos;
        ownStartNanos = Math.min(ownStartNanos, memory.isEmpty() ? atNanos : memory.firstKey());
        if (isFailing && nowNanos < retryNanos) {
            return;
        }
        try {
            long newOriginMillis = wallMillis - TimeUnit.NANOSECONDS.toMillis(nowNanos);
            if (lockFile == null || !lockFile.isInPlace()) {
                forgetMissingFiles();
                open(newOriginMillis);
            } else if (nowNanos >= checkNanos) {
                forgetMissingFiles();
            }
            followClock(newOriginMillis);
            trim();
            for (Segment segment : memory.tailMap(writingStartNanos).values()) {
                write(segment);
                trim();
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
        }
    }

    private void open(long newOriginMillis) throws IOException {
        close();
        PrivateFiles.createDirectory(path, limits.dataDirectory());
        FileChannel channel = FileChannel.open(path.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        lock = channel;
        PrivateFiles.lock(channel);
        followClock(newOriginMillis);
        inheritFiles();
        lockFile = FileIdentity.of(path.resolve(LOCK));
    }

    private void inheritFiles() throws IOException {
        Set<Path> known = files.values().stream().map(SegmentFile::path).collect(Collectors.toSet());
        try (Stream<Path> all = Files.list(path)) {
            all.filter(file -> !known.contains(file))
                    .forEach(file -> startOf(file, originMillis)
                            .ifPresent(start -> files.putIfAbsent(
                                    start, new SegmentFile(file, file.toFile().length(), true))));
        }
    }

    /** Stops offering the files that somebody has removed or emptied, and has those in memory written again. */
    private void forgetMissingFiles() {
        checkNanos = nowNanos + CHECK_NANOS;
        int before = files.size();
        files.values().removeIf(file -> Files.notExists(file.path()) || (file.bytes() > 0 && isEmpty(file.path())));
        if (files.size() < before) {
            LOG.warn(
                    "{} of the history's files were deleted, moved or emptied in {}. The server writes again what it still has in memory, and the rest is missing from the history. The locks do not need these files.",
                    before - files.size(),
                    path);
            writingStartNanos = Long.MIN_VALUE;
        }
    }

    private static boolean isEmpty(Path file) {
        return Files.exists(file) && file.toFile().length() == 0;
    }

    /**
     * Takes the new time for the right one if the clock has been set. The names of inherited files are then believed,
     * unless they would put a file after this process's start, which shows that the earlier clock was wrong as well.
     */
    private void followClock(long newOriginMillis) throws IOException {
        long shiftNanos = TimeUnit.MILLISECONDS.toNanos(newOriginMillis - originMillis);
        if (Math.abs(newOriginMillis - originMillis) > JUMP_MILLIS && !files.isEmpty()) {
            boolean areNamesRight =
                    newestInheritedNanos().stream().allMatch(start -> start - shiftNanos < ownStartNanos);
            // Go in the order in which no file takes a name that another still has.
            for (long start : List.copyOf(shiftNanos > 0 ? files.descendingKeySet() : files.keySet())) {
                SegmentFile file = Objects.requireNonNull(files.get(start));
                if (!file.isInherited() || (!areNamesRight && start < ownStartNanos)) {
                    files.put(start, renamed(file, pathOf(start, newOriginMillis)));
                }
            }
            files.values().removeIf(SegmentFile::isInherited);
            originMillis = newOriginMillis;
            inheritFiles();
        }
        originMillis = newOriginMillis;
    }

    private static SegmentFile renamed(SegmentFile file, Path to) throws IOException {
        try {
            return new SegmentFile(Files.move(file.path(), to), file.bytes(), false);
        } catch (FileAlreadyExistsException | NoSuchFileException takenOrGone) {
            return new SegmentFile(file.path(), file.bytes(), false);
        }
    }

    /** Returns the start of the newest inherited file that is not dated in the future. */
    private Optional<Long> newestInheritedNanos() {
        return files.headMap(ownStartNanos, false).descendingMap().entrySet().stream()
                .filter(file -> file.getValue().isInherited())
                .map(Map.Entry::getKey)
                .findFirst();
    }

    private Path pathOf(long startNanos, long originMillis) {
        return path.resolve(
                NAME.format(Instant.ofEpochMilli(originMillis + TimeUnit.NANOSECONDS.toMillis(startNanos))));
    }

    private static void checkFreeSpace(long freeBytes) throws IOException {
        if (freeBytes < RESERVE_BYTES) {
            throw new IOException("the disk has less than 512 MiB free; free some space");
        }
    }

    private static OptionalLong startOf(Path file, long originMillis) {
        try {
            long millis =
                    NAME.parse(file.getFileName().toString(), Instant::from).toEpochMilli();
            return OptionalLong.of(TimeUnit.MILLISECONDS.toNanos(millis - originMillis));
        } catch (DateTimeParseException notOurs) {
            return OptionalLong.empty();
        }
    }

    /** Appends to the segment's file, or writes all of it if the file is not as the last write left it. */
    private void write(Segment segment) throws IOException {
        writingStartNanos = segment.startNanos();
        Optional<SegmentFile> known =
                Optional.ofNullable(files.get(writingStartNanos)).filter(file -> !file.isInherited());
        Path file = known.map(SegmentFile::path).orElseGet(() -> pathOf(writingStartNanos, originMillis));
        int writtenBytes = known.filter(own -> own.bytes() == file.toFile().length())
                .map(own -> (int) own.bytes())
                .orElse(0);
        ByteString rest = segment.bytes().substring(writtenBytes);
        freeSpaceFor(rest.size());
        if (segment.bytes().size() > limits.diskBytes()) {
            writingStartNanos++;
            throw new IOException("a single file would exceed --history-size; raise that limit");
        }
        if (writtenBytes == 0) {
            files.values().removeIf(replaced -> replaced.path().equals(file));
            Files.deleteIfExists(file);
            Files.createFile(file, PrivateFiles.permissions(file, "rw-------"));
        }
        try (OutputStream out = Files.newOutputStream(file, StandardOpenOption.APPEND)) {
            rest.writeTo(out);
        } finally {
            files.put(writingStartNanos, new SegmentFile(file, file.toFile().length(), false));
        }
    }

    /**
     * Deletes the oldest history files when the disk is nearly full, so that a small disk keeps recent history and not
     * old history. A log on the same disk needs every byte that can be freed. Otherwise it deletes nothing if all files together
     * would not free enough, or if the last deletion freed nothing, as happens with file system snapshots.
     */
    private void freeSpaceFor(int bytes) throws IOException {
        long lackingBytes = RESERVE_BYTES + bytes - freeBytes.applyAsLong(path);
        if (lackingBytes > 0) {
            if (sharesItsDiskWithALog() || (!hasDeletedInVain && lackingBytes <= finishedBytes())) {
                hasDeletedInVain = true;
                deleteFinished(lackingBytes);
            }
            checkFreeSpace(freeBytes.applyAsLong(path) - bytes);
        }
        hasDeletedInVain = false;
    }

    private boolean sharesItsDiskWithALog() throws IOException {
        Optional<Path> log = limits.dataDirectory();
        return log.isPresent() && Files.getFileStore(log.get()).equals(Files.getFileStore(path));
    }

    /**
     * Deletes the files that exceed the limits. The time for which the server was down does not count towards the age of
     * an inherited file here, because a wrong clock at the start would otherwise delete the whole history.
     */
    private void trim() throws IOException {
        long downNanos = ownStartNanos - newestInheritedNanos().orElse(ownStartNanos);
        for (long start : List.copyOf(files.headMap(oldestNanos()).keySet())) {
            if (!Objects.requireNonNull(files.get(start)).isInherited() || start + downNanos < oldestNanos()) {
                delete(start);
            }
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
     * Returns all history files except the one being written, in the order of deletion: first those that are not sent
     * to observers, then the oldest.
     */
    private List<Map.Entry<Long, SegmentFile>> finished() {
        return files.entrySet().stream()
                .filter(file -> file.getKey() != writingStartNanos)
                .map(Map.Entry::copyOf)
                .sorted(Comparator.comparing(this::isOffered))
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
        return offered()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, file -> file.getValue().bytes()));
    }

    private Stream<Map.Entry<Long, SegmentFile>> offered() {
        return files.entrySet().stream().filter(this::isOffered);
    }

    /** An inherited file is not sent to observers while the clock makes it too old, or later than this start. */
    private boolean isOffered(Map.Entry<Long, SegmentFile> file) {
        return !file.getValue().isInherited() || (file.getKey() >= oldestNanos() && file.getKey() < ownStartNanos);
    }

    private long oldestNanos() {
        return nowNanos - limits.age().toNanos();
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
            lockFile = null;
        } catch (IOException failed) {
            LOG.debug("The lock on {} could not be released, and stays until the process exits.", path, failed);
        }
    }
}
