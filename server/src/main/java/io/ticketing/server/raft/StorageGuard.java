package io.ticketing.server.raft;

import io.ticketing.file.FileIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.apache.ratis.util.function.CheckedSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices that a running node's log or snapshot is no longer in its data directory as it was written. After each flush,
 * and before the flush counts, it checks that the files are in place. Only {@link #check} also looks at what is in them.
 * A loss is final. This class is thread-safe. See
 * {@code docs/adr/0036-a-server-that-doubts-its-data-waits-for-an-operator.md}.
 */
final class StorageGuard {
    private static final Logger LOG = LoggerFactory.getLogger(StorageGuard.class);
    private static final String WHILE_RUNNING = " while the server was running.";

    private final Path dataDirectory;
    private final NodeFiles files;
    private final Consumer<String> lost;

    /**
     * How many truncations of the log Ratis has queued. Until they are done, the files match no known index. One can
     * begin during a check, but it cannot end then.
     */
    private final AtomicInteger truncations = new AtomicInteger();

    private volatile Optional<String> loss = Optional.empty();
    private volatile @Nullable FileIdentity directory;
    private long flushedIndex = -1;
    private LongSupplier firstIndex = () -> -1;
    private Optional<SnapshotFile> snapshot = Optional.empty();
    private boolean isReplacingSnapshot;
    private @Nullable OpenSegment openSegment;

    /** The closed segments that are newer than the snapshot, as of the last complete check. */
    private List<Path> closedSegments = List.of();

    /** The sizes of those segments and of the snapshot, which nothing appends to. */
    private final Map<Path, Long> sizes = new HashMap<>();

    /**
     * Creates a guard that checks nothing until {@link #begin} is called.
     *
     * @param lost called once, with a sentence that says what is gone; it must not wait for another thread
     */
    StorageGuard(Path dataDirectory, NodeFiles files, Consumer<String> lost) {
        this.dataDirectory = dataDirectory;
        this.files = files;
        this.lost = lost;
    }

    /** Starts to watch the directory, which must exist by now. */
    void begin() throws IOException {
        directory = FileIdentity.of(files.directory());
    }

    /**
     * Records the extent of the log that was found on the disk.
     *
     * @param first returns the index of the oldest entry that Ratis has not purged, or -1 if there is none
     */
    synchronized void logOpened(LongSupplier first, long lastIndex) {
        firstIndex = first;
        flushedIndex = Math.max(flushedIndex, lastIndex);
    }

    /** Records the newest snapshot. Call it before Ratis may delete what the snapshot replaces. */
    synchronized void snapshotTaken(SnapshotFile newest) {
        snapshot = Optional.of(newest);
        sizes.clear();
    }

    /** Excuses missing files until {@link #snapshotLoaded}, because Ratis swaps them for the leader's snapshot. */
    synchronized void replacingSnapshot() {
        isReplacingSnapshot = true;
    }

    synchronized void snapshotLoaded(SnapshotFile loaded) {
        snapshotTaken(loaded);
        // Ratis may have discarded its log, including entries after the snapshot.
        flushedIndex = Math.min(flushedIndex, loaded.index());
        isReplacingSnapshot = false;
    }

    /** Announces that the entries from this index on will be deleted. Run the result once they are. */
    Runnable truncating(long index) {
        truncations.incrementAndGet();
        return () -> truncated(index);
    }

    private synchronized void truncated(long index) {
        flushedIndex = Math.min(flushedIndex, index - 1);
        openSegment = null;
        sizes.clear();
        truncations.decrementAndGet();
    }

    /**
     * Checks that the entries up to this index are where a restart would find them. Call it on the thread that writes
     * the log, after the flush.
     *
     * @throws IOException if they are not, or if that cannot be found out
     */
    synchronized void flushed(long index) throws IOException {
        if (loss.isEmpty() && !isUnchanged()) {
            search(() -> whatIsGone(() -> index));
        }
        throwIfLost();
        flushedIndex = index;
    }

    private boolean isUnchanged() throws IOException {
        return openSegment != null
                && openSegment.isInPlace()
                && snapshot.map(SnapshotFile::path).map(Files::exists).orElse(true)
                && closedSegments.stream().allMatch(Files::exists);
    }

    /** Checks all files, and returns what is gone. An error that hides the files is not taken for a loss. */
    synchronized Optional<String> check() {
        try {
            if (loss.isEmpty()) {
                search(this::whatIsGoneOrChanged);
            }
        } catch (IOException unknown) {
            LOG.debug("Cannot check the files in {}: {}", dataDirectory, unknown.toString());
        }
        return loss;
    }

    /** Returns the result of the earlier checks, without touching the disk. */
    Optional<String> loss() {
        return loss;
    }

    /** Throws if an earlier check has found a loss. */
    void throwIfLost() throws IOException {
        Optional<String> found = loss;
        if (found.isPresent()) {
            throw new IOException(found.get());
        }
    }

    /** Returns the index up to which the log is certainly on disk, or -1 if that is unknown at the moment. */
    synchronized long indexOnDisk() {
        return truncations.get() == 0 && loss.isEmpty() ? flushedIndex : -1;
    }

    private boolean isDirectoryInPlace() throws IOException {
        FileIdentity own = directory;
        return own == null || own.isInPlace();
    }

    private void search(CheckedSupplier<Optional<String>, IOException> finder) throws IOException {
        // Look twice, because a listing can miss a file that Ratis is just renaming.
        if (directory != null && finder.get().isPresent()) {
            loss = finder.get();
            loss.ifPresent(lost);
        }
    }

    private Optional<String> whatIsGoneOrChanged() throws IOException {
        Optional<String> gone = whatIsGone(this::indexOnDisk);
        if (gone.isPresent() || isReplacingSnapshot || indexOnDisk() < 0) {
            return gone;
        }
        // Ask about truncations again afterwards, because one may have begun and shortened the file.
        return changedFile()
                .filter(_ -> truncations.get() == 0)
                .map(file -> "The file " + file + " was emptied, cut short or overwritten" + WHILE_RUNNING);
    }

    private Optional<Path> changedFile() throws IOException {
        for (Path file : Stream.concat(snapshot.map(SnapshotFile::path).stream(), closedSegments.stream())
                .toList()) {
            long size = Files.size(file);
            if (size == 0 || size != sizes.computeIfAbsent(file, _ -> size)) {
                return Optional.of(file);
            }
        }
        OpenSegment open = openSegment;
        return open != null && flushedIndex > coveredIndex() && !open.reaches(flushedIndex)
                ? Optional.of(open.path())
                : Optional.empty();
    }

    private long coveredIndex() {
        return snapshot.map(SnapshotFile::index).orElse(-1L);
    }

    private Optional<String> whatIsGone(LongSupplier lastIndex) throws IOException {
        if (!isDirectoryInPlace()) {
            String fate = Files.notExists(dataDirectory) ? " was deleted or moved" : " was emptied or replaced";
            return Optional.of("The data directory " + dataDirectory + fate + WHILE_RUNNING);
        }
        if (isReplacingSnapshot) {
            return Optional.empty();
        }
        Optional<Path> missing = snapshot.map(SnapshotFile::path).filter(Files::notExists);
        if (missing.isPresent()) {
            return Optional.of("The snapshot " + missing.get() + " was deleted or moved" + WHILE_RUNNING);
        }
        return lastIndex.getAsLong() < 0 ? Optional.empty() : whatIsGoneOfLog(lastIndex);
    }

    private Optional<String> whatIsGoneOfLog(LongSupplier lastIndex) throws IOException {
        List<LogSegmentFile> segments = files.logSegments();
        long covered = coveredIndex();
        // Ask for both ends after the listing, because Ratis announces a purge or a truncation before it touches files.
        long first = firstIndex.getAsLong();
        long missing = firstMissing(segments, first < 0 ? covered + 1 : first);
        if (missing <= lastIndex.getAsLong()) {
            return Optional.of(
                    "The log file with entry " + missing + " was deleted or moved from " + files.log() + WHILE_RUNNING);
        }
        Optional<LogSegmentFile> open =
                segments.stream().filter(segment -> segment.last().isEmpty()).findFirst();
        OpenSegment known = openSegment;
        if (known == null || !open.map(LogSegmentFile::path).equals(Optional.of(known.path()))) {
            openSegment = open.isPresent() ? new OpenSegment(open.get()) : null;
        } else if (truncations.get() == 0 && !known.isInPlace() && Files.exists(known.path())) {
            return Optional.of("The log file " + known.path() + " was replaced" + WHILE_RUNNING);
        }
        closedSegments = segments.stream()
                .filter(segment -> segment.last().orElse(-1) > covered)
                .map(LogSegmentFile::path)
                .toList();
        return Optional.empty();
    }

    /** Returns the first index from {@code from} on that is in none of the sorted segments. */
    private static long firstMissing(List<LogSegmentFile> segments, long from) {
        long next = from;
        for (LogSegmentFile segment : segments) {
            if (segment.first() <= next) {
                next = Math.max(next, segment.last().orElse(Long.MAX_VALUE - 1) + 1);
            }
        }
        return next;
    }
}
