package io.ticketing.app.operations.recording;

import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.platform.words.StoredProblems;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.problem.ProblemException;
import io.ticketing.protocol.HostPort;
import io.ticketing.recording.Block;
import io.ticketing.recording.NotesBlock;
import io.ticketing.recording.RecordingFormat;
import io.ticketing.recording.SignalEntry;
import io.ticketing.recording.proto.IncidentNotes;
import io.ticketing.recording.proto.RecordedJournal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An open recording file. Blocks are read on demand, and reading throws an {@link UncheckedIOException} if the file has
 * changed since it was opened. This class is thread-safe.
 */
public final class Recording implements AutoCloseable {
    private static final long NANOS_PER_MILLI = 1_000_000L;
    private static final int HEARTBEAT_MILLIS = 1_000;
    /**
     * The number of blocks at the start of the file that are searched for the recorded nodes. Every recorded node has
     * an entry within the first second.
     */
    private static final int FIRST_BLOCKS = 2;
    /**
     * The number of blocks at the start of the file that are searched for the first snapshot of the keys. Connecting to
     * a cluster can take several seconds.
     */
    static final int BLOCKS_BEFORE_KEYS = 10;

    private final Path path;
    private final FileChannel file;
    private final RecordingIndex index;
    /** This is loaded lazily, because the first blocks of the file may also contain many keys. */
    private volatile @Nullable Beginning beginning;

    private volatile @Nullable PastJournal journal;

    private record Beginning(List<HostPort> nodes, boolean hasOnlyEvents) {}

    private Recording(Path path, FileChannel file, RecordingIndex index) {
        this.path = path;
        this.file = file;
        this.index = index;
    }

    /**
     * Opens a file and verifies all of its blocks.
     *
     * @throws InvalidRecordingException if the file is not a readable recording
     * @throws IOException if the file cannot be read
     */
    public static Recording open(Path path) throws IOException {
        FileChannel file = FileChannel.open(path, StandardOpenOption.READ);
        try {
            return new Recording(path, file, RecordingIndex.of(file, path));
        } catch (IOException | RuntimeException unreadable) {
            file.close();
            throw unreadable;
        }
    }

    public Path path() {
        return path;
    }

    /** Returns the defects of the file, or an empty list if it is intact. */
    public List<RecordingDefect> defects() {
        return index.defects();
    }

    /** Returns the start of the recording by the recorder's wall clock. */
    public long startWallMillis() {
        return index.header().startWallMillis();
    }

    /** Returns the start of the recording by the monotonic clock of its entries. */
    public long startNanos() {
        return index.header().startNanos();
    }

    /** Returns the end of the recording by the monotonic clock of its entries. */
    public long endNanos() {
        return index.blocks().isEmpty()
                ? startNanos()
                : Math.max(startNanos(), index.blocks().getLast().lastNanos());
    }

    /** Converts a monotonic instant to wall-clock time, ignoring any jumps of the wall clock during the recording. */
    public long wallMillis(long atNanos) {
        return startWallMillis() + (atNanos - startNanos()) / NANOS_PER_MILLI;
    }

    /** Returns what the recorder's wall clock showed at this instant, including any jumps until then. */
    public long clockReading(long atNanos) {
        return index.blocks().stream()
                .filter(block -> block.lastNanos() >= atNanos)
                .findFirst()
                .map(block -> block.wallMillis() - (block.lastNanos() - atNanos) / NANOS_PER_MILLI)
                .orElseGet(() -> wallMillis(atNanos));
    }

    /** Converts a wall-clock time to a monotonic instant. This is the inverse of {@link #wallMillis}. */
    public long nanos(long wallMillis) {
        return startNanos() + (wallMillis - startWallMillis()) * NANOS_PER_MILLI;
    }

    /**
     * Passes all entries to the reader in order, skipping the blocks that only hold a periodic copy of the full state.
     */
    public void forEach(Consumer<SignalEntry> reader) {
        RecordingCursor cursor = new RecordingCursor(this, 0);
        for (var next = cursor.peek(); next.isPresent(); next = cursor.peek()) {
            reader.accept(next.get());
            cursor.skip();
        }
    }

    /**
     * Returns a cursor that starts at a block with a copy of the full state, at or before this instant.
     *
     * @param historyNanos how long before the instant the cursor should start, if possible
     * @param maxBytes the approximate limit on the bytes between the cursor's start and the instant
     */
    public RecordingCursor cursorAt(long nanos, long historyNanos, long maxBytes) {
        int begin = lastFullState(nanos);
        long bytes = IntStream.range(begin, blocks())
                .takeWhile(block -> firstNanos(block) <= nanos)
                .mapToLong(this::newBytes)
                .sum();
        for (int i = begin - 1; i >= 0 && bytes <= maxBytes && firstNanos(begin) > nanos - historyNanos; i--) {
            begin = i == 0 || isFullState(i) ? i : begin;
            bytes += newBytes(i);
        }
        return new RecordingCursor(this, begin);
    }

    long firstNanos(int block) {
        return index.blocks().get(block).firstNanos();
    }

    private long newBytes(int block) {
        return isFullState(block) ? 0 : index.blocks().get(block).bodyBytes();
    }

    /**
     * Returns the instant of the first snapshot of the keys, or the start of the recording if the first blocks contain
     * no snapshot.
     */
    public long firstKeysNanos() {
        return entriesOfFirst(BLOCKS_BEFORE_KEYS)
                .filter(entry -> entry.signal() instanceof Signal.Snapshot)
                .mapToLong(SignalEntry::atNanos)
                .findFirst()
                .orElse(startNanos());
    }

    /**
     * Checks that the recording names at least one node, without which the keys cannot be reconstructed.
     *
     * @throws UncheckedIOException if the file is too damaged to name a node
     */
    public void requireNodes() {
        if (nodes().isEmpty()) {
            throw new UncheckedIOException(new InvalidRecordingException(AppProblem.of("recording.damaged", path)));
        }
    }

    /**
     * Checks that the file has keys and statistics.
     *
     * @throws UncheckedIOException if it {@linkplain #hasOnlyEvents has only events}
     */
    public void requireKeys() {
        if (hasOnlyEvents()) {
            throw new UncheckedIOException(new InvalidRecordingException(AppProblem.of("recording.events", path)));
        }
    }

    /**
     * Returns whether a console up to 0.6.0 wrote this file for "Keep on disk". It then has events and outages, but
     * neither keys nor statistics.
     */
    public boolean hasOnlyEvents() {
        return beginning().hasOnlyEvents();
    }

    /** Returns the addresses of the observer ports of the nodes that were recorded from the start. */
    public List<HostPort> nodes() {
        return beginning().nodes();
    }

    private Beginning beginning() {
        Beginning known = beginning;
        if (known == null) {
            known = readBeginning();
            beginning = known;
        }
        return known;
    }

    private Beginning readBeginning() {
        List<SignalEntry> first = entriesOfFirst(FIRST_BLOCKS).toList();
        // Any other recording has a welcome before its events, and statistics among them in case that is damaged.
        boolean hasOnlyEvents = first.stream().allMatch(entry -> isAboutConnecting(entry) || entry.hasEvents())
                && entriesOfFirst(blocks())
                        .dropWhile(Recording::isAboutConnecting)
                        .limit(1)
                        .anyMatch(SignalEntry::hasEvents);
        return new Beginning(first.stream().map(SignalEntry::node).distinct().toList(), hasOnlyEvents);
    }

    private static boolean isAboutConnecting(SignalEntry entry) {
        return entry.signal() instanceof Signal.Lost || entry.signal() instanceof Signal.Connecting;
    }

    private Stream<SignalEntry> entriesOfFirst(int count) {
        return IntStream.range(0, Math.min(count, blocks())).boxed().flatMap(block -> read(block).stream());
    }

    /** Returns the instant of the first entry with events after the given instant. */
    public OptionalLong eventAfter(long nanos) {
        return IntStream.range(0, blocks())
                .filter(block ->
                        !isFullState(block) && index.blocks().get(block).lastNanos() > nanos)
                .mapToObj(block -> events(block).filter(at -> at > nanos).min())
                .flatMapToLong(OptionalLong::stream)
                .findFirst();
    }

    /** Returns the instant of the last entry with events before the given instant. */
    public OptionalLong eventBefore(long nanos) {
        return IntStream.iterate(blocks() - 1, block -> block >= 0, block -> block - 1)
                .filter(block ->
                        !isFullState(block) && index.blocks().get(block).firstNanos() < nanos)
                .mapToObj(block -> events(block).filter(at -> at < nanos).max())
                .flatMapToLong(OptionalLong::stream)
                .findFirst();
    }

    private LongStream events(int block) {
        return read(block).stream().filter(SignalEntry::hasEvents).mapToLong(SignalEntry::atNanos);
    }

    private int lastFullState(long nanos) {
        for (int i = index.blocks().size() - 1; i > 0; i--) {
            if (isFullState(i) && index.blocks().get(i).firstNanos() <= nanos) {
                return i;
            }
        }
        return 0;
    }

    int blocks() {
        return index.blocks().size();
    }

    boolean isFullState(int block) {
        return index.blocks().get(block).isFullState();
    }

    /** Returns whether damaged bytes were skipped between this block and the previous one. */
    boolean hasDamageBefore(int block) {
        return index.blocks().get(block).begin()
                != index.blocks().get(block - 1).end();
    }

    List<SignalEntry> read(int block) {
        return read(block, 0);
    }

    /** Reads a block, and adds {@code shiftNanos} to all of its instants. */
    List<SignalEntry> read(int block, long shiftNanos) {
        RecordingIndex.BlockLocation location = index.blocks().get(block);
        try {
            return entries(body(location), location, shiftNanos).stream()
                    .map(Recording::withHeartbeat)
                    .toList();
        } catch (IOException changed) {
            throw new UncheckedIOException(changed);
        }
    }

    /**
     * A server's history has a sample twice a second, although its welcome promises no heartbeat. With the promise, readers
     * notice that the events of a busy server were stored seconds after its keys.
     */
    private static SignalEntry withHeartbeat(SignalEntry entry) {
        if (!(entry.signal() instanceof Signal.Connected(HostPort address, Welcome stored))
                || stored.getHeartbeatMillis() > 0) {
            return entry;
        }
        Welcome welcome =
                stored.toBuilder().setHeartbeatMillis(HEARTBEAT_MILLIS).build();
        return new SignalEntry(entry.atNanos(), entry.node(), new Signal.Connected(address, welcome));
    }

    private byte[] body(RecordingIndex.BlockLocation location) throws IOException {
        ByteBuffer body = ByteBuffer.allocate(location.bodyBytes());
        RecordingIndex.readFully(file, body, location.bodyOffset());
        if (Block.checksum(body.duplicate()) != location.checksum()) {
            throw new ProblemException(AppProblem.of("recording.changed"));
        }
        return body.array();
    }

    /** Returns the notes of the console that saved this recording as an incident, or empty if it has none. */
    public Optional<IncidentNotes> notes() {
        try {
            return index.format() == RecordingFormat.V1 || blocks() == 0
                    ? Optional.empty()
                    : NotesBlock.decode(body(index.blocks().getLast()));
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /** Returns the entries of the server's journal that the file carries, which may be none. */
    public PastJournal journal() {
        PastJournal known = journal;
        if (known == null) {
            known = index.format() == RecordingFormat.V1 ? PastJournal.NONE : readJournal();
            journal = known;
        }
        return known;
    }

    /**
     * Lets a replay of a server's history also tell of the weeks before it. They stay out of the file, which may be saved
     * and passed on. Call this method before the recording is played.
     */
    public void addEarlierOf(Journal live) {
        journal = journal().withEarlier(live, startNanos());
    }

    private PastJournal readJournal() {
        List<RecordedJournal> parts = new ArrayList<>();
        ClockMapping clock = Journal.NONE.clock();
        for (RecordingIndex.BlockLocation block : index.blocks()) {
            // Few other blocks are about a single instant.
            if (!block.isFullState() && block.firstNanos() == block.lastNanos()) {
                Optional<RecordedJournal> part = journalIn(block);
                if (part.isPresent()) {
                    clock = parts.isEmpty()
                            ? new ClockMapping(block.lastNanos(), part.get().getServerWallMillis())
                            : clock;
                    parts.add(part.get());
                }
            }
        }
        return parts.isEmpty()
                ? PastJournal.NONE
                : PastJournal.of(new ClockMapping(endNanos(), clock.wallMillisAt(endNanos())), parts);
    }

    private Optional<RecordedJournal> journalIn(RecordingIndex.BlockLocation block) {
        try {
            return NotesBlock.decodeJournal(body(block));
        } catch (IOException unreadable) {
            // The replay reports this when it reaches the block.
            return Optional.empty();
        }
    }

    /** Appends the notes of a saved incident to a recording, with the force releases of its earlier notes. A
     * file in format 1 has no place for them, and stays as it is. */
    public static void appendNotes(Path path, IncidentNotes notes) throws IOException {
        try (Recording recording = open(path)) {
            if (recording.index.format() != RecordingFormat.V1) {
                long endNanos = recording.endNanos();
                IncidentNotes all = notes.toBuilder()
                        .addAllForceReleases(recording.notes().stream()
                                .flatMap(earlier -> earlier.getForceReleasesList().stream())
                                .filter(release -> !notes.getForceReleasesList().contains(release))
                                .toList())
                        .build();
                Files.write(
                        path,
                        NotesBlock.encode(all, endNanos, recording.clockReading(endNanos)),
                        StandardOpenOption.APPEND);
            }
        }
    }

    /**
     * Decodes a block. This can fail despite a correct checksum, which does not prove that a recorder wrote the block.
     */
    private List<SignalEntry> entries(byte[] body, RecordingIndex.BlockLocation location, long shiftNanos)
            throws ProblemException {
        try {
            return index.format()
                    .decode(body, shiftNanos, StoredProblems.DECODER)
                    .entries();
        } catch (ProblemException tooLarge) {
            throw tooLarge;
        } catch (IOException unreadable) {
            throw new ProblemException(AppProblem.of("recording.block", location.begin()), unreadable);
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
