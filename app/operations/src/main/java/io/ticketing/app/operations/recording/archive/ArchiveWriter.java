package io.ticketing.app.operations.recording.archive;

import io.ticketing.app.operations.platform.Bugs;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.recording.Recorder;
import io.ticketing.observer.Signal;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes events to the archive's files while archiving is enabled. Events that cannot be written are dropped; readers
 * detect such gaps from the sequence numbers. Readers also rely on the times of events rising within a session, so a
 * new session begins when the server's clock is set back. This class is not thread-safe.
 */
final class ArchiveWriter {
    /** A full disk seldom recovers at once, so writing pauses for this long after a failure. */
    private static final long TRY_AGAIN_NANOS = 30_000_000_000L;

    private final LongSupplier nanoTime;
    private final InstantSource wall;
    private final RecorderFactory factory;
    private final Consumer<Problem> problems;
    private ArchiveDirectory directory;
    private @Nullable Recorder file;
    private long limitBytes;
    private boolean isFailing;
    private long failedNanos;

    /** The latest time of an event in the current session. */
    private long latestMillis = Long.MIN_VALUE;

    /** Creates the recorder for a new file. Tests replace it to simulate a full disk. */
    @FunctionalInterface
    interface RecorderFactory {
        Recorder start(Path path, long limitBytes) throws IOException;
    }

    /** A write operation on the current file. */
    @FunctionalInterface
    private interface WriteOperation {
        void to(Recorder file) throws IOException;
    }

    /**
     * Creates a writer that stores nothing until it is given a limit.
     *
     * @param problems called once each time writing starts to fail, or the current file is removed
     */
    ArchiveWriter(
            ArchiveDirectory directory,
            LongSupplier nanoTime,
            InstantSource wall,
            RecorderFactory factory,
            Consumer<Problem> problems) {
        this.directory = directory;
        this.nanoTime = nanoTime;
        this.wall = wall;
        this.factory = factory;
        this.problems = problems;
    }

    /** Sets the size limit of the archive. A limit of 0 stops writing. */
    void limit(long nextBytes) {
        if (nextBytes != limitBytes) {
            end();
            limitBytes = nextBytes;
            isFailing = false;
        }
    }

    /** Writes further events to the files of another tunnel. */
    void moveTo(ArchiveDirectory next) {
        if (!next.equals(directory)) {
            end();
            directory = next;
        }
    }

    void accept(HostPort node, Signal signal) {
        if (limitBytes > 0) {
            if (signal instanceof Signal.Events batch && !batch.events().isEmpty()) {
                followClock(batch.events().getLast().wallMillis());
            }
            write(recorder -> recorder.accept(node, signal));
        }
    }

    private void followClock(long eventMillis) {
        if (eventMillis + ArchiveSearch.SLACK_MILLIS < latestMillis) {
            end();
        }
        latestMillis = Math.max(latestMillis, eventMillis);
    }

    /**
     * Flushes the buffered events if it is time to do so. Call this method several times a second, even when there are
     * no new events.
     */
    void tick() {
        if (file != null) {
            write(Recorder::tick);
        }
    }

    private void write(WriteOperation operation) {
        if (isFailing && nanoTime.getAsLong() - failedNanos < TRY_AGAIN_NANOS) {
            return;
        }
        try {
            Recorder recorder = opened();
            Optional<Problem> earlierLoss = recorder.loss();
            operation.to(recorder);
            isFailing = false;
            if (!recorder.loss().equals(earlierLoss)) {
                problems.accept(AppProblem.of("archive.lost", directory.path()));
            }
        } catch (IOException | RuntimeException | Error failed) {
            fail(failed);
        }
    }

    private Recorder opened() throws IOException {
        if (file == null) {
            file = startFile();
        }
        return file;
    }

    /**
     * Starts a new file. The file may use half of the archive's size limit, and the older files keep the other half.
     */
    private Recorder startFile() throws IOException {
        directory.shrink(limitBytes / 2);
        Path fresh = directory.newSessionFile(wall.millis());
        try {
            return factory.start(fresh, limitBytes / 2);
        } catch (IOException failed) {
            Files.deleteIfExists(fresh);
            throw failed;
        }
    }

    private void fail(Throwable failed) {
        if (!(failed instanceof IOException)) {
            Bugs.report("the archive", failed);
        }
        boolean isNew = !isFailing;
        isFailing = true;
        failedNanos = nanoTime.getAsLong();
        end();
        if (isNew) {
            problems.accept(AppProblem.of("archive.unkept", failed, directory.path()));
        }
    }

    /** Flushes and closes the current file. */
    void end() {
        latestMillis = Long.MIN_VALUE;
        try (Recorder _ = file) {
            file = null;
        } catch (IOException | RuntimeException | Error failed) {
            if (!isFailing) {
                fail(failed);
            }
        }
    }
}
