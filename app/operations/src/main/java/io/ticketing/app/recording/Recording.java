package io.ticketing.app.recording;

import io.ticketing.app.words.AppProblem;
import io.ticketing.app.words.StoredProblems;
import io.ticketing.observer.Signal;
import io.ticketing.problem.ProblemException;
import io.ticketing.protocol.HostPort;
import io.ticketing.recording.Block;
import io.ticketing.recording.SignalEntry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * A recording that was opened. It reads from its file until it is closed; where the file was changed meanwhile, reading
 * throws an {@link UncheckedIOException}. Safe for any thread.
 */
public final class Recording implements AutoCloseable {
    private static final long NANOS_PER_MILLI = 1_000_000L;
    /** Who is looked at says so within the first second. */
    private static final int FIRST_BLOCKS = 2;
    /** Connecting to a cluster takes some seconds. */
    private static final int BLOCKS_BEFORE_KEYS = 10;

    private final Path path;
    private final FileChannel file;
    private final Scan scan;
    /** Read once it is asked for: many keys may stand beside them. */
    private volatile @Nullable List<HostPort> nodes;

    private Recording(Path path, FileChannel file, Scan scan) {
        this.path = path;
        this.file = file;
        this.scan = scan;
    }

    /**
     * Opens a file and checks all of it.
     *
     * @throws NoRecording if it is none that can be read
     * @throws IOException if the file cannot be read
     */
    public static Recording open(Path path) throws IOException {
        FileChannel file = FileChannel.open(path, StandardOpenOption.READ);
        try {
            return new Recording(path, file, Scan.of(file, path));
        } catch (IOException | RuntimeException unreadable) {
            file.close();
            throw unreadable;
        }
    }

    /** The file. */
    public Path path() {
        return path;
    }

    /** What is wrong with it; empty for a whole one. */
    public List<Flaw> flaws() {
        return scan.flaws();
    }

    /** When it begins, by the wall clock of the recorder. */
    public long startWallMillis() {
        return scan.header().startWallMillis();
    }

    /** When it begins, by the monotonic clock of its entries. */
    public long startNanos() {
        return scan.header().startNanos();
    }

    /** When it ends, by the monotonic clock of its entries. */
    public long endNanos() {
        return scan.blocks().isEmpty()
                ? startNanos()
                : Math.max(startNanos(), scan.blocks().getLast().lastNanos());
    }

    /** What the wall clock showed at an instant, had it not been set meanwhile. */
    public long wallMillis(long atNanos) {
        return startWallMillis() + (atNanos - startNanos()) / NANOS_PER_MILLI;
    }

    /** The instant of that wall clock's time. */
    public long nanos(long wallMillis) {
        return startNanos() + (wallMillis - startWallMillis()) * NANOS_PER_MILLI;
    }

    /** All that was reported, in order; what only repeats the known state is left out. */
    public void forEach(Consumer<SignalEntry> reader) {
        RecordingCursor cursor = new RecordingCursor(this, 0);
        for (var next = cursor.peek(); next.isPresent(); next = cursor.peek()) {
            reader.accept(next.get());
            cursor.skip();
        }
    }

    /** The same, the newest first, until the reader has enough and returns false. */
    public void newestFirst(Predicate<SignalEntry> reader) {
        var _ = IntStream.iterate(blocks() - 1, block -> block >= 0, block -> block - 1)
                .filter(block -> block == 0 || !isWhole(block))
                .allMatch(block -> read(block).reversed().stream().allMatch(reader));
    }

    /**
     * Begins where all that was known is repeated, at or before this instant.
     *
     * @param historyNanos what was told for so long before it is wanted too
     * @param mostBytes but no more than so much of it
     */
    public RecordingCursor cursorAt(long nanos, long historyNanos, long mostBytes) {
        int begin = lastWhole(nanos);
        long bytes = IntStream.range(begin, blocks())
                .takeWhile(block -> firstNanos(block) <= nanos)
                .mapToLong(this::newBytes)
                .sum();
        for (int i = begin - 1; i >= 0 && bytes <= mostBytes && firstNanos(begin) > nanos - historyNanos; i--) {
            begin = i == 0 || isWhole(i) ? i : begin;
            bytes += newBytes(i);
        }
        return new RecordingCursor(this, begin);
    }

    long firstNanos(int block) {
        return scan.blocks().get(block).firstNanos();
    }

    private long newBytes(int block) {
        return isWhole(block) ? 0 : scan.blocks().get(block).bodyBytes();
    }

    /** The first instant at which keys are known; the beginning where that takes long, or never comes. */
    public long firstKeysNanos() {
        return IntStream.range(0, Math.min(BLOCKS_BEFORE_KEYS, blocks()))
                .boxed()
                .flatMap(block -> read(block).stream())
                .filter(entry -> entry.signal() instanceof Signal.Snapshot)
                .mapToLong(SignalEntry::atNanos)
                .findFirst()
                .orElse(startNanos());
    }

    /**
     * For whoever needs a state of the keys, which there is only of a node.
     *
     * @throws UncheckedIOException if too little is left of the file to name one
     */
    public void requireNodes() {
        if (nodes().isEmpty()) {
            throw new UncheckedIOException(new NoRecording(AppProblem.of("recording.damaged", path)));
        }
    }

    /** The nodes that are looked at from the beginning, by their observer addresses. */
    public List<HostPort> nodes() {
        List<HostPort> known = nodes;
        if (known == null) {
            known = readNodes();
            nodes = known;
        }
        return known;
    }

    private List<HostPort> readNodes() {
        return IntStream.range(0, Math.min(FIRST_BLOCKS, blocks()))
                .boxed()
                .flatMap(block -> read(block).stream())
                .map(SignalEntry::node)
                .distinct()
                .toList();
    }

    /** The instant of the first entry after this one that tells of events. */
    public OptionalLong eventAfter(long nanos) {
        return IntStream.range(0, blocks())
                .filter(block -> !isWhole(block) && scan.blocks().get(block).lastNanos() > nanos)
                .mapToObj(block -> events(block).filter(at -> at > nanos).min())
                .flatMapToLong(OptionalLong::stream)
                .findFirst();
    }

    /** The instant of the last entry before this one that tells of events. */
    public OptionalLong eventBefore(long nanos) {
        return IntStream.iterate(blocks() - 1, block -> block >= 0, block -> block - 1)
                .filter(block -> !isWhole(block) && scan.blocks().get(block).firstNanos() < nanos)
                .mapToObj(block -> events(block).filter(at -> at < nanos).max())
                .flatMapToLong(OptionalLong::stream)
                .findFirst();
    }

    private LongStream events(int block) {
        return read(block).stream().filter(SignalEntry::hasEvents).mapToLong(SignalEntry::atNanos);
    }

    private int lastWhole(long nanos) {
        for (int i = scan.blocks().size() - 1; i > 0; i--) {
            if (isWhole(i) && scan.blocks().get(i).firstNanos() <= nanos) {
                return i;
            }
        }
        return 0;
    }

    int blocks() {
        return scan.blocks().size();
    }

    boolean isWhole(int block) {
        return scan.blocks().get(block).isWhole();
    }

    /** Whether something is missing between this block and the one before it. */
    boolean isTornBefore(int block) {
        return scan.blocks().get(block).begin() != scan.blocks().get(block - 1).end();
    }

    List<SignalEntry> read(int block) {
        return read(block, 0);
    }

    /** On a clock that is ahead of its own by {@code shiftNanos}. */
    List<SignalEntry> read(int block, long shiftNanos) {
        Scan.Place place = scan.blocks().get(block);
        try {
            ByteBuffer body = ByteBuffer.allocate(place.bodyBytes());
            Scan.readFully(file, body, place.bodyOffset());
            if (Block.checksum(body.duplicate()) != place.checksum()) {
                throw new ProblemException(AppProblem.of("recording.changed"));
            }
            return entries(body.array(), place, shiftNanos);
        } catch (IOException changed) {
            throw new UncheckedIOException(changed);
        }
    }

    /** A right checksum says that nothing changed on the way, not that a recorder wrote the block. */
    private List<SignalEntry> entries(byte[] body, Scan.Place place, long shiftNanos) throws ProblemException {
        try {
            return scan.format()
                    .decode(body, shiftNanos, StoredProblems.DECODER)
                    .entries();
        } catch (ProblemException tooLarge) {
            throw tooLarge;
        } catch (IOException unreadable) {
            throw new ProblemException(AppProblem.of("recording.block", place.begin()), unreadable);
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
