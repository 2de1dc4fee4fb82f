package io.ticketing.server.past;

import com.google.protobuf.ByteString;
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
 * The segments of a server's past: the newest in memory, and copies of them in a directory if there is one. Instants are of the
 * server's monotonic clock. Used by one thread, which may wait for the disk.
 */
public final class ServerPast implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ServerPast.class);
    private static final long RETRY_NANOS = TimeUnit.MINUTES.toNanos(5);
    private static final long CENTURY_MILLIS = TimeUnit.DAYS.toMillis(36_500);

    private final PastLimits limits;
    private final Optional<PastDirectory> directory;
    private final NavigableMap<Long, Segment> memory = new TreeMap<>();
    private long nextSegmentNanos = Long.MIN_VALUE;
    private long fullAtBytes;

    /** Touches no file yet. */
    public ServerPast(PastLimits limits) {
        this(limits, path -> path.toFile().getUsableSpace());
    }

    ServerPast(PastLimits limits, ToLongFunction<Path> freeBytes) {
        this.limits = limits;
        this.directory = limits.directory().map(path -> new PastDirectory(path, limits, freeBytes));
    }

    /** Whether a whole block is due, to begin the next segment. */
    public boolean wantsWhole(long nowNanos) {
        return nowNanos >= nextSegmentNanos
                || (!memory.isEmpty() && memory.lastEntry().getValue().bytes().size() >= fullAtBytes);
    }

    /** Adds the next block, and deletes what is beyond the limits. A disk that fails is logged and tried again later. */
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
        Segment segment = new Segment(header, ByteString.copyFrom(RecordingFormat.CURRENT.encode(header))).with(whole);
        long bytes = segment.bytes().size();
        // At least half of a segment is for what happens: repeating many keys must not become the main work.
        fullAtBytes = bytes + Math.max(bytes, limits.segmentBytes());
        if (fullAtBytes > limits.memoryBytes()) {
            LOG.warn(
                    "No history is kept for now: the keys alone take {} KiB. Raise --history-memory to sixteen times that.",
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

    /** The oldest instant that is kept. */
    public OptionalLong startNanos() {
        return Stream.concat(memory.keySet().stream().limit(1), directory.flatMap(PastDirectory::startNanos).stream())
                .mapToLong(Long::longValue)
                .min();
    }

    /** The segments that answer a request: the bytes of each by its start. Those nearest to the moment have the room first. */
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

    /** Bytes of a segment, within the size that was selected; none if it is gone meanwhile. */
    public ByteString read(long startNanos, int offset, int length) {
        Segment segment = memory.get(startNanos);
        return segment != null
                ? segment.bytes().substring(offset, offset + length)
                : directory.map(disk -> disk.read(startNanos, offset, length)).orElse(ByteString.EMPTY);
    }

    @Override
    public void close() {
        directory.ifPresent(PastDirectory::close);
    }
}
