package io.ticketing.server.history;

import com.google.protobuf.ByteString;
import io.ticketing.observer.proto.HistorySettings;
import io.ticketing.observer.proto.ReadHistory;
import io.ticketing.recording.RecordingFormat;
import io.ticketing.recording.RecordingHeader;
import io.ticketing.recording.SignalBlock;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores a server's history as segments, each of which is a self-contained recording of one period. The newest segments
 * are in memory, and are also written to a directory if one is configured. Instants use the server's monotonic clock.
 * Use it from one thread, which may block on the disk.
 */
public final class HistoryStore implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HistoryStore.class);
    private static final long RETRY_NANOS = TimeUnit.MINUTES.toNanos(5);
    private static final long CENTURY_MILLIS = TimeUnit.DAYS.toMillis(36_500);

    private final HistoryLimits limits;
    private final Optional<HistoryDirectory> directory;
    private final NavigableMap<Long, Segment> memory = new TreeMap<>();
    private long nextSegmentNanos = Long.MIN_VALUE;
    private long fullAtBytes;

    /** Creates an empty history without accessing any file. */
    public HistoryStore(HistoryLimits limits) {
        this(limits, path -> path.toFile().getUsableSpace());
    }

    HistoryStore(HistoryLimits limits, ToLongFunction<Path> freeBytes) {
        this.limits = limits;
        this.directory = limits.directory().map(path -> new HistoryDirectory(path, limits, freeBytes));
    }

    /** Returns what observers learn of the limits. Any thread may call this method. */
    public HistorySettings settings() {
        return HistorySettings.newBuilder()
                .setAgeMillis(limits.age().toMillis())
                .setDiskBytes(directory.isPresent() ? limits.diskBytes() : 0)
                .setMemoryBytes(2 * limits.memoryBytes())
                .setEventsPerSecond(limits.perSecond())
                .build();
    }

    /** Returns whether it is time to start a new history segment. Its first block must contain all keys. */
    public boolean isSegmentDue(long nowNanos) {
        return nowNanos >= nextSegmentNanos
                || (!memory.isEmpty() && memory.lastEntry().getValue().bytes().size() >= fullAtBytes);
    }

    /**
     * Appends a block of recorded data, and deletes the oldest segments that exceed the limits. A block that contains
     * the full state starts a new segment. A disk failure is logged, and the write is retried later.
     */
    public void add(SignalBlock block) throws IOException {
        if (block.isWhole()) {
            begin(block);
        } else if (!memory.isEmpty()) {
            memory.put(memory.lastKey(), memory.lastEntry().getValue().with(block));
        }
        directory.ifPresent(disk -> disk.update(memory, block.lastNanos(), block.wallMillis()));
        long bytes = memory.values().stream()
                .mapToLong(segment -> segment.bytes().size())
                .sum();
        while (!memory.isEmpty()
                && (bytes > limits.memoryBytes()
                        || block.lastNanos() - memory.firstKey() > limits.age().toNanos())) {
            bytes -= memory.pollFirstEntry().getValue().bytes().size();
            if (memory.isEmpty()) {
                nextSegmentNanos = block.lastNanos();
            }
        }
    }

    private void begin(SignalBlock whole) throws IOException {
        RecordingHeader header = new RecordingHeader(whole.lastNanos(), whole.wallMillis());
        Segment segment = new Segment(header, ByteString.copyFrom(RecordingFormat.encode(header))).with(whole);
        long bytes = segment.bytes().size();
        // Each segment starts with the whole lock table. Reserve at least half of the segment for changes, so that
        // repeating a large table does not become most of the work.
        fullAtBytes = bytes + Math.max(bytes, limits.segmentBytes());
        if (fullAtBytes > limits.memoryBytes()) {
            LOG.warn(
                    "The history is paused, because the keys alone take {} KiB. Raise --history-memory to 16 times that size.",
                    bytes / 1024);
            memory.clear();
            nextSegmentNanos = header.startNanos() + RETRY_NANOS;
        } else {
            if (!memory.isEmpty()) {
                memory.put(memory.lastKey(), memory.lastEntry().getValue().compacted());
            }
            memory.put(header.startNanos(), segment);
            nextSegmentNanos = header.startNanos() + limits.segmentNanos();
        }
    }

    /** Returns the oldest instant in the history, or empty if there is no segment. */
    public OptionalLong startNanos() {
        return Stream.concat(
                        memory.keySet().stream().limit(1), directory.flatMap(HistoryDirectory::startNanos).stream())
                .mapToLong(Long::longValue)
                .min();
    }

    /**
     * Selects the segments for a request, and returns the size of each by its start instant. Segments that are nearer
     * to the requested moment have priority within the size limit.
     */
    public NavigableMap<Long, Long> select(ReadHistory wanted, long nowNanos) {
        NavigableMap<Long, Long> all = new TreeMap<>();
        directory.ifPresent(disk -> all.putAll(disk.sizes()));
        memory.forEach((start, segment) -> all.put(start, (long) segment.bytes().size()));
        long moment = nowNanos - nanos(wanted.getAgeMillis());
        List<Long> nearestFirst = all.keySet().stream()
                .sorted(Comparator.comparingLong(start -> distance(all, start, moment)))
                .toList();
        NavigableMap<Long, Long> selected = new TreeMap<>();
        long bytes = 0;
        for (long start : nearestFirst) {
            long size = all.getOrDefault(start, 0L);
            bytes += size;
            if (!selected.isEmpty()
                    && (Long.compareUnsigned(bytes, wanted.getMaxBytes()) > 0
                            || distance(all, start, moment) > nanos(wanted.getReachMillis()))) {
                break;
            }
            selected.put(start, size);
        }
        return selected;
    }

    private static long distance(NavigableMap<Long, Long> all, long start, long moment) {
        long end = Objects.requireNonNullElse(all.higherKey(start), Long.MAX_VALUE) - 1;
        return Math.abs(moment - Math.clamp(moment, start, end));
    }

    private static long nanos(long unsignedMillis) {
        return TimeUnit.MILLISECONDS.toNanos(
                unsignedMillis < 0 ? CENTURY_MILLIS : Math.min(unsignedMillis, CENTURY_MILLIS));
    }

    /**
     * Returns bytes of a segment, or no bytes if the segment has been deleted. The range must be within the size that
     * {@link #select} returned.
     */
    public ByteString read(long startNanos, int offset, int length) {
        Segment segment = memory.get(startNanos);
        return segment != null
                ? segment.bytes().substring(offset, offset + length)
                : directory.map(disk -> disk.read(startNanos, offset, length)).orElse(ByteString.EMPTY);
    }

    @Override
    public void close() {
        directory.ifPresent(HistoryDirectory::close);
    }
}
