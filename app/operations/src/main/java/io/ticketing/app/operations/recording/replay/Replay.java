package io.ticketing.app.operations.recording.replay;

import io.ticketing.app.operations.analysis.Analysis;
import io.ticketing.app.operations.analysis.AnalysisRequest;
import io.ticketing.app.operations.analysis.InsightSource;
import io.ticketing.app.operations.analysis.alarms.AlarmSource;
import io.ticketing.app.operations.analysis.alarms.AlarmsSnapshot;
import io.ticketing.app.operations.platform.Bugs;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.recording.Recording;
import io.ticketing.app.operations.settings.names.DeclaredKeys;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.app.operations.state.Store;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.Key;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Plays a recording. A background thread keeps a separate copy of the console's state at the playback position. This
 * class is thread-safe, and every call except {@link #close} returns at once.
 */
public final class Replay implements Player, AutoCloseable {
    private static final long MAX_CATCH_UP_NANOS = 10_000_000_000L;

    private static final long NANOS_PER_MILLI = 1_000_000L;
    /** The longest time window over which statistics are computed. */
    private static final long HISTORY_NANOS = 3_600_000_000_000L;
    /** The interval between updates while the recording plays. */
    private static final long TURN_MILLIS = 20;
    /**
     * The interval between updates while the replay is paused. Updates continue because views may ask for other
     * statistics.
     */
    private static final long IDLE_MILLIS = 250;
    /** The maximum number of events per update while the recording plays, which keeps playback smooth. */
    private static final int EVENTS_PER_STEP = 10_000;
    /**
     * The maximum number of events per update during a jump. Most jumps need fewer, so views show only the destination.
     */
    private static final int EVENTS_PER_JUMP = 150_000;
    /** The maximum number of bytes to read before an instant is shown, which is about 50,000 events. */
    private static final long BYTES_AT_ONCE = 1_500_000;

    private final Recording recording;
    private final RecordingMetadata metadata;
    private final Optional<SavedIncident> incident;
    private final StoreSeeker seeker;
    private final AnalysisRequest queries = new AnalysisRequest();
    private final InsightCatchUp catchUp;
    private final RecordedFindings findings;
    private final QueueFiller queues;
    private final EventSteps steps;
    private final ReplayClock clock;
    private final BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();
    private final LongSupplier real;
    private volatile Analysis analysis;
    /** The alarms of the last refresh. Those of the analysis run ahead of its statistics during a jump. */
    private volatile AlarmsSnapshot alarms = AlarmsSnapshot.NONE;

    private volatile ReplayStatus status;
    /** The failure of the last task, if any. It is accessed only on the replay's thread. */
    private Optional<Problem> problem = Optional.empty();

    private long refreshedNanos;
    /** The instant from which the statistics are complete. */
    private long sinceNanos;

    private boolean needsHistory;
    private DeclaredKeys declared = DeclaredKeys.NONE;
    private @Nullable Thread thread;

    /**
     * Creates a replay at the start of the recording, with nothing shown yet. It reads the first blocks of the file.
     *
     * @param recording the recording, which is closed together with this replay
     * @param real the real-time clock against which the speed is measured
     */
    public Replay(Recording recording, LongSupplier real) {
        this(recording, real, BYTES_AT_ONCE);
    }

    /**
     * Creates a replay with another read limit.
     *
     * @param bytesAtOnce the maximum number of bytes to read before an instant is shown; earlier data is read in the
     *     background
     */
    Replay(Recording recording, LongSupplier real, long bytesAtOnce) {
        this.recording = recording;
        this.real = real;
        this.metadata = RecordingMetadata.of(recording);
        this.seeker = new StoreSeeker(
                recording, metadata.hasOnlyEvents() ? metadata.lengthNanos() : HISTORY_NANOS, bytesAtOnce);
        this.incident = SavedIncident.in(recording);
        this.findings = new RecordedFindings(recording);
        this.steps = new EventSteps(recording);
        this.clock = new ReplayClock(real, recording.startNanos(), recording.endNanos());
        this.analysis = fresh();
        this.catchUp = new InsightCatchUp(recording, this::fresh);
        if (!metadata.hasOnlyEvents()) {
            seeker.onBegin(this::beginHistory);
            seeker.store().listen((state, changes) -> analysis.accept(state, changes, seeker.nowNanos()));
        }
        this.queues = new QueueFiller(seeker, key -> analysis.queueOf(key));
        this.status = status(recording.startNanos(), true);
    }

    /**
     * Opens and verifies a file. The replay stands where an incident was saved, or else where both keys and events are
     * first known. A file that has only events stands at its end. This method blocks.
     */
    public static Replay open(Path file, LongSupplier real) throws IOException {
        return openAt(file, real, Instant.EPOCH, Journal.NONE);
    }

    /**
     * Like {@link #open}, but stands at this moment or at the end, unless the recording begins later.
     *
     * @param live the journal of the server whose history the file has, which tells of the time before the file
     */
    public static Replay openAt(Path file, LongSupplier real, Instant moment, Journal live) throws IOException {
        Recording recording = Recording.open(file);
        try {
            recording.addEarlierOf(live);
            Replay replay = new Replay(recording, real);
            long wallMillis = Math.min(moment.toEpochMilli(), recording.wallMillis(recording.endNanos()) + 1);
            replay.moveTo(
                    wallMillis > recording.startWallMillis()
                            ? recording.nanos(wallMillis)
                            : replay.incident.map(SavedIncident::atNanos).orElseGet(() -> firstWholeMoment(recording)));
            return replay;
        } catch (UncheckedIOException changed) {
            recording.close();
            throw changed.getCause();
        }
    }

    /** A recorder gets the keys before the earlier events, and a replay that stood still between the two would show no diagnosis. */
    private static long firstWholeMoment(Recording recording) {
        if (recording.hasOnlyEvents()) {
            return recording.endNanos();
        }
        long keysNanos = recording.firstKeysNanos();
        if (keysNanos == recording.startNanos()) {
            return keysNanos;
        }
        StoreSeeker seeker = new StoreSeeker(recording, HISTORY_NANOS);
        Analysis probe = Analysis.ofAlarms(new AnalysisRequest(), _ -> 0, _ -> false);
        var _ = seeker.store().listen((state, changes) -> probe.accept(state, changes, seeker.nowNanos()));
        long lastNanos = Math.min(recording.endNanos(), keysNanos + MAX_CATCH_UP_NANOS);
        for (long nanos = keysNanos; nanos <= lastNanos; nanos += MAX_CATCH_UP_NANOS / 40) {
            var _ = seeker.goTowards(nanos, Integer.MAX_VALUE);
            if (!probe.diagnosis(nanos).scope().isCatchingUp()) {
                return nanos;
            }
        }
        return keysNanos;
    }

    private Analysis fresh() {
        return new Analysis(queries, metadata::wallMillis);
    }

    /** Returns what the recording tells as a saved incident, or empty if it is none. */
    public Optional<SavedIncident> incident() {
        return incident;
    }

    /** Returns the recording's metadata. */
    public RecordingMetadata metadata() {
        return metadata;
    }

    /**
     * Returns the holder of the state that the recording is played into. Add listeners before calling {@link #start}.
     */
    public Store store() {
        return seeker.store();
    }

    /** Returns the statistics and findings at the instant that is shown. */
    public InsightSource insights() {
        return queries.insightsFrom(() -> analysis.insight());
    }

    /** Returns the instant that is shown. It advances smoothly while the recording plays, so it suits countdowns. */
    public long nowNanos() {
        return clock.isMoving() ? clock.getAsLong() : status.shownNanos();
    }

    /** Returns the threshold alarms at the instant that is shown. */
    public AlarmSource alarms() {
        return queries.alarmsFrom(() -> alarms);
    }

    @Override
    public ReplayStatus status() {
        return status;
    }

    @Override
    public List<FindingMark> findings() {
        return findings.all();
    }

    @Override
    public boolean isSearchingFindings() {
        return findings.isSearching();
    }

    /** Starts the thread that keeps the replay's state at the playback position. */
    public void start(ReplayListener listener) {
        thread = Thread.ofPlatform().name("replay").daemon().start(() -> run(listener));
    }

    @Override
    public void play() {
        tasks.add(clock::play);
    }

    @Override
    public void pause() {
        tasks.add(clock::pause);
    }

    @Override
    public void setSpeed(double speed) {
        tasks.add(() -> clock.setSpeed(speed));
    }

    @Override
    public void moveTo(long nanos) {
        clock.moveTo(nanos);
        tasks.add(() -> {});
    }

    @Override
    public void toNextEvent() {
        tasks.add(() -> stepTo(steps.after(clock.getAsLong())));
    }

    @Override
    public void toPreviousEvent() {
        tasks.add(() -> stepTo(steps.before(clock.getAsLong())));
    }

    private void stepTo(OptionalLong instant) {
        clock.pause();
        instant.ifPresent(clock::moveTo);
    }

    private ReplayStatus status(long shownNanos, boolean isReading) {
        OptionalLong partlySince =
                needsHistory || catchUp.isReading() ? OptionalLong.of(sinceNanos) : OptionalLong.empty();
        return new ReplayStatus(shownNanos, clock.isPlaying(), isReading, partlySince, problem);
    }

    /** Applies a user action to the replay's state, such as choosing a follower to compare with the leader. */
    public void dispatch(Action action) {
        tasks.add(() -> seeker.store().dispatch(action));
    }

    /** Sets the keys whose wait queues are shown. */
    public void watchQueues(Set<Key> keys) {
        tasks.add(() -> queues.watch(keys));
    }

    private void run(ReplayListener listener) {
        try {
            while (!Thread.currentThread().isInterrupted()) {
                boolean hasArrived = runIteration(listener);
                long restMillis = clock.isPlaying() ? TURN_MILLIS : IDLE_MILLIS;
                Runnable task = tasks.poll(hasArrived ? restMillis : 0, TimeUnit.MILLISECONDS);
                while (task != null) {
                    runTask(task);
                    task = tasks.poll();
                }
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        } finally {
            closeFile();
        }
    }

    private void closeFile() {
        catchUp.close();
        findings.close();
        try {
            recording.close();
        } catch (IOException readOnly) {
            // The file was only read, so no data is lost.
        }
    }

    private void runTask(Runnable task) {
        problem = Optional.empty();
        try {
            task.run();
        } catch (RuntimeException | Error failure) {
            pauseOnFailure(failure);
        }
    }

    /**
     * Moves the replay's state towards the playback position, updates the views, and returns whether the state has
     * reached that position.
     */
    private boolean runIteration(ReplayListener listener) throws InterruptedException {
        try {
            boolean hasArrived = advance();
            listener.show();
            status = status(seeker.nowNanos(), !hasArrived);
            return hasArrived;
        } catch (RuntimeException | Error failure) {
            pauseOnFailure(failure);
            return true;
        }
    }

    private boolean advance() {
        long wantedNanos = clock.getAsLong();
        if (!clock.isMoving() && wantedNanos != status.shownNanos()) {
            status = status(status.shownNanos(), true);
        }
        followDeclarations(wantedNanos);
        boolean hasArrived = clock.isMoving()
                ? seeker.playTowards(wantedNanos, EVENTS_PER_STEP)
                : seeker.goTowards(wantedNanos, EVENTS_PER_JUMP);
        if (!metadata.hasOnlyEvents()) {
            readHistory(hasArrived, wantedNanos);
        }
        queues.fill();
        refresh(hasArrived && !clock.isPlaying());
        if (hasArrived) {
            clock.arrivedAt(wantedNanos);
            findings.follow(declared, queries.thresholds());
        } else {
            clock.waitFor(seeker.nowNanos());
        }
        return hasArrived;
    }

    /** Analyses the recording again if the table of names has changed. That table is read after the replay has begun. */
    private void followDeclarations(long wantedNanos) {
        DeclaredKeys next = queries.query().declared();
        if (!next.equals(declared)) {
            declared = next;
            seeker.beginFor(wantedNanos);
        }
    }

    private void beginHistory(long wantedNanos) {
        catchUp.cancelReading();
        sinceNanos = seeker.beganNanos();
        needsHistory = true;
        analysis.setLoadingHistory(catchUp.share(sinceNanos, wantedNanos));
    }

    /**
     * Extends the statistics backwards in time. After a jump they cover only a short period, and are replaced as longer
     * periods are read in the background. Findings that depend on what is usual wait for the longest period.
     */
    private void readHistory(boolean hasArrived, long wantedNanos) {
        catchUp.follow(seeker.nowNanos());
        catchUp.take().ifPresent(this::adoptCatchUpResult);
        if (hasArrived && needsHistory) {
            needsHistory = false;
            catchUp.readBefore(sinceNanos, seeker.nowNanos());
        }
        analysis.setLoadingHistory(catchUp.share(sinceNanos, wantedNanos));
    }

    private void adoptCatchUpResult(InsightCatchUp.CatchUpResult result) {
        Analysis next = result.at(seeker.nowNanos());
        seeker.store().dispatch(new Action.EarlierPartRead(result.seeker().store()));
        next.refresh(seeker.nowNanos());
        analysis = next;
        alarms = next.alarms();
        sinceNanos = result.sinceNanos();
        needsHistory = true;
    }

    /** Recomputes the statistics. While the replay is not paused, it does so no more often than the views read them. */
    private void refresh(boolean stands) {
        long now = real.getAsLong();
        if (stands) {
            refreshedNanos = now;
            analysis.refreshAtRest(seeker.nowNanos());
            alarms = analysis.alarms();
        } else if (now - refreshedNanos >= IDLE_MILLIS * NANOS_PER_MILLI) {
            refreshedNanos = now;
            analysis.refresh(seeker.nowNanos());
            alarms = analysis.alarms();
        }
    }

    /** Pauses at the instant that is shown and reports that the file can no longer be read. */
    private void pauseOnFailure(Throwable failure) {
        clock.pause();
        clock.moveTo(status.shownNanos());
        if (failure instanceof UncheckedIOException changed) {
            problem = Optional.of(Problem.from(Objects.requireNonNull(changed.getCause())));
        } else {
            Bugs.report("the replay", failure);
            problem = Optional.of(AppProblem.of("replay.broken"));
        }
        status = status(status.shownNanos(), false);
    }

    /** Stops the replay and closes the file. */
    @Override
    public void close() {
        Thread running = thread;
        if (running == null) {
            closeFile();
        } else {
            running.interrupt();
        }
    }
}
