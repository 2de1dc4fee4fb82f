package io.ticketing.app.operations.recording;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.file.FileLinks;
import io.ticketing.observer.Signal;
import io.ticketing.problem.Problem;
import io.ticketing.problem.ProblemException;
import io.ticketing.protocol.HostPort;
import io.ticketing.recording.NotesBlock;
import io.ticketing.recording.RecordingFormat;
import io.ticketing.recording.RecordingHeader;
import io.ticketing.recording.SignalBlock;
import io.ticketing.recording.SignalEntry;
import io.ticketing.recording.proto.RecordedJournal;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes the updates received from servers (keys, events, statistics and connection changes) to a recording file,
 * normally one block per second. When the file reaches half of the size limit, it is renamed to {@code FILE.1},
 * replacing an older file of that name, and a new file starts with the full state. Updates that could not be written
 * are kept, and a later call writes them. If the file is deleted, moved or emptied, the recording goes on in a new file
 * at the same path, and {@link #loss} says so. This class is not thread-safe.
 */
public final class Recorder implements AutoCloseable {
    private static final long BLOCK_NANOS = 1_000_000_000L;
    private static final long FULL_STATE_EVERY_NANOS = 30 * BLOCK_NANOS;
    /**
     * Spaces out the periodic copies of the full state when there are many keys, so that the copies add at most 1 MiB
     * per minute while little happens.
     */
    private static final long NANOS_PER_FULL_STATE_BYTE = 60 * BLOCK_NANOS / (1024 * 1024);

    private static final int MAX_PENDING = 500;
    /**
     * The minimum number of bytes of changes after which a copy of the full state is written ahead of schedule. This
     * much can be read without a noticeable delay.
     */
    private static final long MIN_BYTES_BETWEEN_FULL_STATES = 1024 * 1024;
    /**
     * The size limit must hold this many copies of the full state (all keys and node statuses). A file gets half of the
     * limit, so at least half of each file is then left for changes.
     */
    private static final int MIN_FULL_STATES_IN_LIMIT = 4;

    private static final long JOURNAL_EVERY_NANOS = 10 * BLOCK_NANOS;

    /** A part of the journal is left out if it would take more than one in so many bytes of the limit. */
    private static final int LIMIT_PER_JOURNAL_BYTE = 8;

    private final Path path;
    private final long limitBytes;
    private final LongSupplier nanoTime;
    private final InstantSource wall;
    private final Appender.Opener opener;
    private final KnownNodes nodes = new KnownNodes();
    private final List<SignalEntry> pending = new ArrayList<>();
    /** The open file, or null after a rotation if the next file could not be created. */
    private @Nullable Appender file;

    /** Whether the full file has already been renamed, so that {@link #path} is free. */
    private boolean isPathFree = true;

    private boolean isFullStateOwed;
    private long written;
    private long rotatedBytes;
    private long fullStateNanos;
    private long fullStateBytes;
    private long bytesSinceFullState;
    private Optional<Problem> loss = Optional.empty();
    private Supplier<Journal> journal = () -> Journal.NONE;
    private JournalCopy journalCopy = new JournalCopy(0);
    private long journalNanos;
    private int blocks;
    private long lastBlockNanos;
    private long lastBlockMillis;

    /**
     * Starts a recording.
     *
     * @param limitBytes the size limit for the current file and the rotated older file together
     * @throws IOException if the file already exists or cannot be created
     */
    public static Recorder create(Path path, long limitBytes, LongSupplier nanoTime, InstantSource wall)
            throws IOException {
        return new Recorder(path, limitBytes, nanoTime, wall, Appender::onDisk);
    }

    Recorder(Path path, long limitBytes, LongSupplier nanoTime, InstantSource wall, Appender.Opener opener)
            throws IOException {
        this.path = FileLinks.target(path);
        this.limitBytes = limitBytes;
        this.nanoTime = nanoTime;
        this.wall = wall;
        this.opener = opener;
        var _ = file();
    }

    /** Records the server's journal too, whose clock must be this recorder's. It is asked on the thread that records. */
    public void keepJournal(Supplier<Journal> source) {
        journal = source;
    }

    /** Returns the name that the file gets when it is full. For a link, that is beside the link's target. */
    public Path rotatedPath() {
        return path.resolveSibling(path.getFileName() + ".1");
    }

    private Appender file() throws IOException {
        Appender open = file;
        if (open == null) {
            renameFullFile();
            open = begin();
            file = open;
        }
        return open;
    }

    private void renameFullFile() throws IOException {
        if (!isPathFree) {
            Files.move(path, FileLinks.target(rotatedPath()), StandardCopyOption.REPLACE_EXISTING);
            isPathFree = true;
            rotatedBytes = written;
            written = 0;
        }
    }

    /** Creates the file and writes its header. The file is deleted again if the header cannot be written. */
    private Appender begin() throws IOException {
        Appender next = loss.isPresent() ? createAgain() : opener.create(path);
        long beginNanos =
                pending.isEmpty() ? nanoTime.getAsLong() : pending.getFirst().atNanos();
        long ageMillis = (nanoTime.getAsLong() - beginNanos) / 1_000_000;
        byte[] header = RecordingFormat.encode(new RecordingHeader(beginNanos, wall.millis() - ageMillis));
        try {
            next.append(header);
        } catch (IOException full) {
            next.close();
            Files.delete(path);
            throw full;
        }
        written = header.length;
        fullStateNanos = beginNanos;
        journalCopy = new JournalCopy(beginNanos);
        journalNanos = beginNanos;
        blocks = 0;
        isPathFree = false;
        return next;
    }

    private Appender createAgain() throws IOException {
        Files.createDirectories(path.toAbsolutePath().getParent());
        try {
            return opener.create(path);
        } catch (FileAlreadyExistsException other) {
            throw new ProblemException(AppProblem.of("recording.replaced"), other);
        }
    }

    /** Records an update that has just been received from this node. */
    public void accept(HostPort node, Signal signal) throws IOException {
        accept(new SignalEntry(nanoTime.getAsLong(), node, signal));
    }

    /**
     * Records an entry, which must not be older than the previous entries. The entry is kept even if this method
     * throws.
     */
    void accept(SignalEntry entry) throws IOException {
        nodes.accept(entry.node(), entry.signal());
        pending.add(entry);
        tick();
    }

    /**
     * Writes the buffered entries if the oldest is a second old or there are many. Call this method several times a
     * second, even when there are no new entries.
     */
    public void tick() throws IOException {
        boolean isDue =
                !pending.isEmpty() && nanoTime.getAsLong() - pending.getFirst().atNanos() >= BLOCK_NANOS;
        if (isDue || pending.size() >= MAX_PENDING) {
            flush();
        }
    }

    private void flush() throws IOException {
        appendPending();
        startAgainIfLost();
        if (neededBytes().isPresent()) {
            return;
        }
        boolean isFull = written > limitBytes / 2;
        // Readers look for the nodes and the keys in the first blocks, so the journal must not take those.
        if (isFull
                || (blocks >= Recording.BLOCKS_BEFORE_KEYS && lastBlockNanos - journalNanos >= JOURNAL_EVERY_NANOS)) {
            appendJournal();
        }
        if (isFull) {
            rotate();
        } else if (isFullStateDue()) {
            appendFullState();
        }
    }

    /**
     * Returns whether to write a block with the full state, from which a replay can start. These blocks must be
     * frequent enough to keep seeking fast, but must not fill the file by themselves.
     */
    private boolean isFullStateDue() {
        return isFullStateOwed
                || nanoTime.getAsLong() - fullStateNanos
                        >= Math.max(FULL_STATE_EVERY_NANOS, fullStateBytes * NANOS_PER_FULL_STATE_BYTE)
                || bytesSinceFullState >= Math.max(MIN_BYTES_BETWEEN_FULL_STATES, fullStateBytes);
    }

    /** Call this after a write, so that a file that is gone never passes for a written one. */
    private void startAgainIfLost() throws IOException {
        Appender open = file();
        if (open.isIntact()) {
            return;
        }
        loss = Optional.of(AppProblem.of("recording.lost", path, Formats.timeOfDay(wall.millis())));
        try (open) {
            file = null;
            isPathFree = true;
            isFullStateOwed = true;
            written = 0;
            open.clearPath();
        }
        appendFullState();
    }

    /** Returns a message about the last time that the file was deleted, moved or emptied, if it ever was. */
    public Optional<Problem> loss() {
        return loss;
    }

    private void rotate() throws IOException {
        Appender full = file();
        file = null;
        isFullStateOwed = true;
        full.close();
        appendFullState();
    }

    private void appendFullState() throws IOException {
        long now = nanoTime.getAsLong();
        List<SignalEntry> all = nodes.entries(now);
        fullStateBytes = all.isEmpty() ? 0 : append(SignalBlock.of(true, wall.millis(), all));
        fullStateNanos = now;
        bytesSinceFullState = 0;
        isFullStateOwed = false;
    }

    /**
     * Writes the pending entries with the wall-clock time of the last entry. With the current time, a delayed write
     * would look like a clock jump.
     */
    private void appendPending() throws IOException {
        long ageMillis = (nanoTime.getAsLong() - pending.getLast().atNanos()) / 1_000_000;
        append(SignalBlock.of(false, wall.millis() - ageMillis, pending));
        pending.clear();
    }

    private long append(SignalBlock block) throws IOException {
        byte[] bytes = RecordingFormat.encode(block);
        file().append(bytes);
        written += bytes.length;
        bytesSinceFullState += bytes.length;
        blocks++;
        lastBlockNanos = block.lastNanos();
        lastBlockMillis = block.wallMillis();
        return bytes.length;
    }

    /** The block gets the time of the one before it, because updates of a later time may still be on their way here. */
    private void appendJournal() throws IOException {
        Optional<RecordedJournal> news = journalCopy.news(journal.get(), lastBlockNanos);
        if (news.isPresent()) {
            byte[] bytes = NotesBlock.encode(news.get(), lastBlockNanos, lastBlockMillis);
            if (bytes.length <= limitBytes / LIMIT_PER_JOURNAL_BYTE) {
                file().append(bytes);
                written += bytes.length;
                journalCopy.noteCopied(news.get());
            }
        }
        journalNanos = lastBlockNanos;
    }

    /**
     * Returns a sufficient size limit if one copy of the full state (all keys and node statuses) takes too much of the
     * current limit, and otherwise empty. The caller should then end the recording, because each file would fill up
     * within seconds and replace the previous one. The recorder stops rotating files in that case.
     */
    public OptionalLong neededBytes() {
        return fullStateBytes > limitBytes / MIN_FULL_STATES_IN_LIMIT
                ? OptionalLong.of(2 * MIN_FULL_STATES_IN_LIMIT * fullStateBytes)
                : OptionalLong.empty();
    }

    /** Returns the size of the current file and the rotated older file together. */
    public long bytes() {
        return written + rotatedBytes;
    }

    /** Writes the pending entries and closes the file. */
    @Override
    public void close() throws IOException {
        try {
            if (!pending.isEmpty()) {
                appendPending();
            }
            startAgainIfLost();
            if (blocks > 0) {
                appendJournal();
            }
        } finally {
            if (file != null) {
                file.close();
            }
        }
    }
}
