package io.ticketing.app.recording;

import io.ticketing.observer.Signal;
import io.ticketing.protocol.HostPort;
import io.ticketing.recording.RecordingFormat;
import io.ticketing.recording.RecordingHeader;
import io.ticketing.recording.SignalBlock;
import io.ticketing.recording.SignalEntry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes what observers report into a file, a block a second at most. At half of the limit the file becomes
 * {@code FILE.1}, in place of an older one, and the next one begins with all that is known. What could not be written is kept
 * and written by a later call that can. Used by one thread.
 */
public final class Recorder implements AutoCloseable {
    private static final long BLOCK_NANOS = 1_000_000_000L;
    private static final long WHOLE_EVERY_NANOS = 30 * BLOCK_NANOS;
    /** While little happens, many keys fill a MiB a minute at most. */
    private static final long NANOS_PER_WHOLE_BYTE = 60 * BLOCK_NANOS / (1024 * 1024);

    private static final int MAX_PENDING = 500;
    /** Read in an instant. */
    private static final long LEAST_BETWEEN_WHOLES = 1024 * 1024;
    /** A file is half of the limit, and begins with all that is known: half of the file is left for what happens. */
    private static final int LEAST_WHOLES_IN_LIMIT = 4;

    private final Path path;
    private final long limitBytes;
    private final LongSupplier nanoTime;
    private final InstantSource wall;
    private final Appender.Opener opener;
    private final KnownNodes nodes = new KnownNodes();
    private final List<SignalEntry> pending = new ArrayList<>();
    /** Null between two files, if there was no room for the next one. */
    private @Nullable Appender file;

    /** Whether the file that is full bears another name by now. */
    private boolean isAside = true;

    private boolean isWholeOwed;
    private long written;
    private long writtenAside;
    private long wholeNanos;
    private long wholeBytes;
    private long bytesSinceWhole;

    /**
     * Begins a recording.
     *
     * @param limitBytes of both files together
     * @throws IOException if the file cannot be made, or is there already
     */
    public static Recorder create(Path path, long limitBytes, LongSupplier nanoTime, InstantSource wall)
            throws IOException {
        return new Recorder(path, limitBytes, nanoTime, wall, Appender::onDisk);
    }

    Recorder(Path path, long limitBytes, LongSupplier nanoTime, InstantSource wall, Appender.Opener opener)
            throws IOException {
        this.path = path;
        this.limitBytes = limitBytes;
        this.nanoTime = nanoTime;
        this.wall = wall;
        this.opener = opener;
        var _ = file();
    }

    /** The name that a recording's file gets when it is full. */
    public static Path olderHalfOf(Path path) {
        return path.resolveSibling(path.getFileName() + ".1");
    }

    private Appender file() throws IOException {
        Appender open = file;
        if (open == null) {
            standAside();
            open = begin();
            file = open;
        }
        return open;
    }

    private void standAside() throws IOException {
        if (!isAside) {
            Files.move(path, olderHalfOf(path), StandardCopyOption.REPLACE_EXISTING);
            isAside = true;
            writtenAside = written;
            written = 0;
        }
    }

    /** A file that does not even hold its header is not left behind. */
    private Appender begin() throws IOException {
        Appender next = opener.create(path);
        long beginNanos =
                pending.isEmpty() ? nanoTime.getAsLong() : pending.getFirst().atNanos();
        long ageMillis = (nanoTime.getAsLong() - beginNanos) / 1_000_000;
        byte[] header = RecordingFormat.CURRENT.encode(new RecordingHeader(beginNanos, wall.millis() - ageMillis));
        try {
            next.append(header);
        } catch (IOException full) {
            next.close();
            Files.delete(path);
            throw full;
        }
        written = header.length;
        wholeNanos = beginNanos;
        isAside = false;
        return next;
    }

    /** Takes what the session of this node reports now. */
    public void accept(HostPort node, Signal signal) throws IOException {
        accept(new SignalEntry(nanoTime.getAsLong(), node, signal));
    }

    /** Takes what was reported at an instant not before those of earlier entries. It is taken also where this throws. */
    void accept(SignalEntry entry) throws IOException {
        nodes.accept(entry.node(), entry.signal());
        pending.add(entry);
        tick();
    }

    /** Writes what is due; to be called some times a second, also when nothing is reported. */
    public void tick() throws IOException {
        boolean isDue =
                !pending.isEmpty() && nanoTime.getAsLong() - pending.getFirst().atNanos() >= BLOCK_NANOS;
        if (isDue || pending.size() >= MAX_PENDING) {
            flush();
        }
    }

    private void flush() throws IOException {
        appendPending();
        if (neededBytes().isPresent()) {
            return;
        }
        if (written > limitBytes / 2) {
            rotate();
        } else if (isWholeDue()) {
            appendWhole();
        }
    }

    /** What is read to show any moment stays short, and what is repeated fills no file by itself. */
    private boolean isWholeDue() {
        return isWholeOwed
                || nanoTime.getAsLong() - wholeNanos >= Math.max(WHOLE_EVERY_NANOS, wholeBytes * NANOS_PER_WHOLE_BYTE)
                || bytesSinceWhole >= Math.max(LEAST_BETWEEN_WHOLES, wholeBytes);
    }

    private void rotate() throws IOException {
        Appender full = file();
        file = null;
        isWholeOwed = true;
        full.close();
        appendWhole();
    }

    private void appendWhole() throws IOException {
        long now = nanoTime.getAsLong();
        List<SignalEntry> all = nodes.entries(now);
        wholeBytes = all.isEmpty() ? 0 : append(SignalBlock.of(true, wall.millis(), all));
        wholeNanos = now;
        bytesSinceWhole = 0;
        isWholeOwed = false;
    }

    /** The wall clock is noted for the last entry, however late this is written: else it would seem to have been set. */
    private void appendPending() throws IOException {
        long ageMillis = (nanoTime.getAsLong() - pending.getLast().atNanos()) / 1_000_000;
        append(SignalBlock.of(false, wall.millis() - ageMillis, pending));
        pending.clear();
    }

    private long append(SignalBlock block) throws IOException {
        byte[] bytes = RecordingFormat.CURRENT.encode(block);
        file().append(bytes);
        written += bytes.length;
        bytesSinceWhole += bytes.length;
        return bytes.length;
    }

    /**
     * A limit with room enough, once all that is known takes too much of this one: each file would be full within seconds, and
     * replace what was kept before. The recording is to be ended then; no file is put aside any more.
     */
    public OptionalLong neededBytes() {
        return wholeBytes > limitBytes / LEAST_WHOLES_IN_LIMIT
                ? OptionalLong.of(2 * LEAST_WHOLES_IN_LIMIT * wholeBytes)
                : OptionalLong.empty();
    }

    /** On the disk, of both files together. */
    public long bytes() {
        return written + writtenAside;
    }

    /** Writes the rest. */
    @Override
    public void close() throws IOException {
        try (Appender _ = file()) {
            if (!pending.isEmpty()) {
                appendPending();
            }
        }
    }
}
