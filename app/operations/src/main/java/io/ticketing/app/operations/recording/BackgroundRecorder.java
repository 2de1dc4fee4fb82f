package io.ticketing.app.operations.recording;

import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.recording.RecordingStatus.Reason;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.problem.Problem;
import io.ticketing.recording.SignalEntry;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes everything that the console receives from the servers (keys, events, statistics and connection changes) to a
 * recording file, on a background thread. If writing fails, it retries every second and buffers new data up to a limit.
 */
public final class BackgroundRecorder implements RecordingControl, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(BackgroundRecorder.class);
    /** The limit on keys and events that wait to be written. This many take about 100 MB at most. */
    private static final int MAX_WAITING = 200_000;

    private static final long WRITE_EVERY_MILLIS = 200;
    private static final long RETRY_NANOS = 1_000_000_000L;
    private static final long CLOSE_SECONDS = 5;

    private final LongSupplier nanoTime;
    private final InstantSource wall;
    private final Appender.Opener opener;
    private final SignalBuffer buffer;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("console-recorder").daemon().factory());
    private volatile RecordingStatus status = new RecordingStatus.Off();
    private volatile Supplier<ConsoleState> state = () -> ConsoleState.EMPTY;
    private @Nullable Running running;

    /** The recording in progress. It is used only on the recorder's thread. */
    private static final class Running {
        private final Path file;
        private final Recorder recorder;
        private final long limitBytes;
        private final long sinceNanos;
        private long retryNanos;
        private Optional<Problem> problem = Optional.empty();

        private Running(Path file, Recorder recorder, long limitBytes, long nowNanos) {
            this.file = file;
            this.recorder = recorder;
            this.limitBytes = limitBytes;
            this.sinceNanos = nowNanos;
        }

        private boolean mayWriteAt(long nowNanos) {
            return problem.isEmpty() || nowNanos - retryNanos >= 0;
        }
    }

    /** Creates a recorder that is idle until {@link #start} is called. */
    public BackgroundRecorder(LongSupplier nanoTime, InstantSource wall) {
        this(nanoTime, wall, Appender::onDisk, MAX_WAITING);
        var _ = thread.scheduleWithFixedDelay(
                this::stepOrEnd, WRITE_EVERY_MILLIS, WRITE_EVERY_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Creates a recorder for tests, which writes only when {@link #step} is called. */
    BackgroundRecorder(LongSupplier nanoTime, InstantSource wall, Appender.Opener opener, int maxWaiting) {
        this.nanoTime = nanoTime;
        this.wall = wall;
        this.opener = opener;
        this.buffer = new SignalBuffer(nanoTime, maxWaiting);
    }

    /** Returns the buffer to which the console's observer connections must copy everything that they receive. */
    public SignalBuffer tap() {
        return buffer;
    }

    /** Records the journal in the console's state too. The state is asked for on the recorder's thread. */
    public void keepJournalOf(Supplier<ConsoleState> source) {
        state = source;
    }

    @Override
    public RecordingStatus status() {
        return status;
    }

    @Override
    public void start(Path file, long limitBytes) {
        thread.execute(() -> runOrFail(() -> begin(file, limitBytes)));
    }

    @Override
    public void stop() {
        thread.execute(() -> runOrFail(() -> end(new Reason.Stopped())));
    }

    void begin(Path file, long limitBytes) {
        end(new Reason.Stopped());
        Optional<Target> server = buffer.begin();
        if (server.isEmpty()) {
            status = new RecordingStatus.NotConnected();
            return;
        }
        try {
            Recorder recorder = new Recorder(file, limitBytes, nanoTime, wall, opener);
            recorder.keepJournal(() -> journalOf(server.get()));
            running = new Running(file, recorder, limitBytes, nanoTime.getAsLong());
            step();
        } catch (FileAlreadyExistsException _) {
            refuse(new RecordingStatus.FileAlreadyExists(file));
        } catch (IOException failed) {
            refuse(new RecordingStatus.Failed(file, AppProblem.ofWriting(failed)));
        }
    }

    /** The recording ends only some time after the console has turned to another server. */
    private Journal journalOf(Target server) {
        ConsoleState now = state.get();
        return now.target().filter(server::isSameServerAs).isPresent() ? now.journal() : Journal.NONE;
    }

    private void refuse(RecordingStatus why) {
        buffer.end();
        status = why;
    }

    /** Writes the buffered data to the recording file, unless a retry after a failure is not due yet. */
    void step() {
        Running open = running;
        if (open != null && open.mayWriteAt(nanoTime.getAsLong())) {
            write(open);
        }
    }

    void stepOrEnd() {
        runOrFail(this::step);
    }

    /**
     * Runs the work. An unexpected exception ends the recording and is reported, because the recording would otherwise
     * appear to continue.
     */
    private void runOrFail(Runnable work) {
        try {
            work.run();
        } catch (RuntimeException | Error bug) {
            LOG.error("The recording was stopped by an unexpected error.", bug);
            fail(Problem.verbatim(bug.toString()));
        }
    }

    private void fail(Problem cause) {
        Running open = running;
        running = null;
        buffer.end();
        if (open != null) {
            closeQuietly(open.recorder);
            status = new RecordingStatus.Ended(
                    open.file,
                    nanoTime.getAsLong() - open.sinceNanos,
                    open.recorder.bytes(),
                    new Reason.Stopped(),
                    Optional.of(cause),
                    open.recorder.loss());
        }
    }

    private static void closeQuietly(Recorder broken) {
        try {
            broken.close();
        } catch (IOException | RuntimeException again) {
            LOG.debug("The remaining signals could not be written after the error.", again);
        }
    }

    private void write(Running open) {
        try {
            writeAll(open.recorder);
            open.problem = Optional.empty();
        } catch (IOException failed) {
            open.problem = Optional.of(AppProblem.ofWriting(failed));
            open.retryNanos = nanoTime.getAsLong() + RETRY_NANOS;
        }
        status = new RecordingStatus.Running(
                open.file,
                open.sinceNanos,
                open.recorder.bytes(),
                open.limitBytes,
                buffer.missed(),
                open.problem,
                open.recorder.loss());
        if (open.problem.isEmpty()) {
            reasonToEnd(open.recorder).ifPresent(this::end);
        }
    }

    private Optional<Reason> reasonToEnd(Recorder recorder) {
        return buffer.isOver()
                ? Optional.of(new Reason.OtherServer())
                : recorder.neededBytes().stream()
                        .<Reason>mapToObj(Reason.SmallLimit::new)
                        .findFirst();
    }

    private void writeAll(Recorder recorder) throws IOException {
        recorder.tick();
        for (Optional<SignalEntry> next = buffer.take(); next.isPresent(); next = buffer.take()) {
            recorder.accept(next.get());
        }
    }

    void end(Reason reason) {
        Running open = running;
        if (open == null) {
            return;
        }
        Optional<Problem> problem = close(open.recorder);
        running = null;
        buffer.end();
        status = new RecordingStatus.Ended(
                open.file,
                nanoTime.getAsLong() - open.sinceNanos,
                open.recorder.bytes(),
                reason,
                problem,
                open.recorder.loss());
    }

    private Optional<Problem> close(Recorder recorder) {
        try (recorder) {
            writeAll(recorder);
            return Optional.empty();
        } catch (IOException failed) {
            return Optional.of(AppProblem.ofWriting(failed));
        }
    }

    /** Stops the current recording, and waits a few seconds at most for it to be written. */
    @Override
    public void close() {
        stop();
        thread.shutdown();
        try {
            var _ = thread.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
    }
}
