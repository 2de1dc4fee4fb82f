package io.ticketing.app.archive;

import io.ticketing.app.recording.Recorder;
import io.ticketing.app.words.AppProblem;
import io.ticketing.observer.Signal;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes events into the archive's files, as long as that is wanted and the disk lets it. Their numbers tell a reader what is
 * missing. On one thread.
 */
final class ArchiveWriter {
    private static final long TRY_AGAIN_NANOS = 30_000_000_000L;

    private final ArchiveFolder folder;
    private final LongSupplier nanoTime;
    private final InstantSource wall;
    private final Starter starter;
    private final Consumer<Problem> problems;
    private @Nullable Recorder file;
    private long limitBytes;
    private boolean isFailing;
    private long failedNanos;

    /** Begins a file; tests put one in its place whose disk is full. */
    @FunctionalInterface
    interface Starter {
        Recorder start(Path path, long limitBytes) throws IOException;
    }

    /** Writes something. */
    @FunctionalInterface
    private interface Writing {
        void to(Recorder file) throws IOException;
    }

    /** @param problems told once when the disk fails, in a sentence */
    ArchiveWriter(
            ArchiveFolder folder,
            LongSupplier nanoTime,
            InstantSource wall,
            Starter starter,
            Consumer<Problem> problems) {
        this.folder = folder;
        this.nanoTime = nanoTime;
        this.wall = wall;
        this.starter = starter;
        this.problems = problems;
    }

    /** Keeps at most so much from now on; 0 for nothing. */
    void limit(long nextBytes) {
        if (nextBytes != limitBytes) {
            end();
            limitBytes = nextBytes;
            isFailing = false;
        }
    }

    void accept(HostPort node, Signal signal) {
        if (limitBytes > 0) {
            write(recorder -> recorder.accept(node, signal));
        }
    }

    /** To be called some times a second, also when nothing happens. */
    void tick() {
        if (file != null) {
            write(Recorder::tick);
        }
    }

    private void write(Writing writing) {
        if (isFailing && nanoTime.getAsLong() - failedNanos < TRY_AGAIN_NANOS) {
            return;
        }
        try {
            writing.to(opened());
            isFailing = false;
        } catch (IOException failed) {
            fail(failed);
        }
    }

    private Recorder opened() throws IOException {
        if (file == null) {
            file = begun();
        }
        return file;
    }

    /** Half of the limit is for what was kept before. */
    private Recorder begun() throws IOException {
        folder.shrink(limitBytes / 2);
        Path fresh = folder.fresh(wall.millis());
        try {
            return starter.start(fresh, limitBytes / 2);
        } catch (IOException failed) {
            Files.deleteIfExists(fresh);
            throw failed;
        }
    }

    private void fail(IOException failed) {
        boolean isNew = !isFailing;
        isFailing = true;
        failedNanos = nanoTime.getAsLong();
        end();
        if (isNew) {
            problems.accept(AppProblem.of("archive.unkept", failed, folder.path()));
        }
    }

    /** Writes the rest. */
    void end() {
        try (Recorder _ = file) {
            file = null;
        } catch (IOException failed) {
            if (!isFailing) {
                fail(failed);
            }
        }
    }
}
