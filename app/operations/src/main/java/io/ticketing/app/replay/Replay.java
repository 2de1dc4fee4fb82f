package io.ticketing.app.replay;

import io.ticketing.app.insight.InsightQuery;
import io.ticketing.app.insight.InsightSnapshot;
import io.ticketing.app.insight.Insights;
import io.ticketing.app.recording.Recording;
import io.ticketing.app.state.Action;
import io.ticketing.app.state.Store;
import io.ticketing.app.threshold.Alarms;
import io.ticketing.app.threshold.AlarmsSnapshot;
import io.ticketing.app.threshold.Threshold;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.Key;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Plays a recording: a thread of its own keeps a store at the instant that its clock shows. Safe for any thread, and every call
 * but {@link #close} returns at once.
 */
public final class Replay implements Player, AutoCloseable {
    private static final long NANOS_PER_MILLI = 1_000_000L;
    /** The longest time that figures are counted over. */
    private static final long HISTORY_NANOS = 3_600_000_000_000L;
    /** Between two readings of the clock while it moves. */
    private static final long TURN_MILLIS = 20;
    /** Between two checks while it stands, for those who want other figures. */
    private static final long REST_MILLIS = 250;
    /** While it plays, so that it plays smoothly. */
    private static final int EVENTS_A_STEP = 10_000;
    /** Of a jump; more than there mostly are, so that views see where it led and nothing of the way. */
    private static final int EVENTS_A_JUMP = 150_000;
    /** Of the file, read before a moment is shown: some 50,000 events. */
    private static final long BYTES_AT_ONCE = 1_500_000;

    private final Recording recording;
    private final RecordingFacts recorded;
    private final StoreSeeker seeker;
    private final ReplayQueries queries = new ReplayQueries();
    private final InsightCatchUp catchUp;
    private final QueueFiller queues;
    private final EventSteps steps;
    private final ReplayClock clock;
    private final BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();
    private final LongSupplier real;
    private volatile ReplayInsights insights;
    private volatile ReplayStatus status;
    /** Of the last task, on the replay's thread. */
    private Optional<Problem> problem = Optional.empty();

    private long refreshedNanos;
    /** When the store began, and since when {@link #insights} were told all. */
    private long begunNanos;

    private long sinceNanos;
    private boolean needsPast;
    private @Nullable Thread thread;

    /**
     * Stands at the beginning, with nothing shown yet. Reads a little of the file.
     *
     * @param recording closed with this
     * @param real the clock that speeds are measured by
     */
    public Replay(Recording recording, LongSupplier real) {
        this(recording, real, BYTES_AT_ONCE);
    }

    /** @param bytesAtOnce of the file, at most: what was before follows in the background */
    Replay(Recording recording, LongSupplier real, long bytesAtOnce) {
        this.recording = recording;
        this.real = real;
        this.recorded = RecordingFacts.of(recording);
        this.seeker = new StoreSeeker(recording, HISTORY_NANOS, bytesAtOnce);
        this.steps = new EventSteps(recording);
        this.clock = new ReplayClock(real, recording.startNanos(), recording.endNanos());
        this.insights = fresh();
        this.catchUp = new InsightCatchUp(recording, this::fresh);
        seeker.store().listen((state, changes) -> insights.accept(state, changes, seeker.nowNanos()));
        this.queues = new QueueFiller(seeker, key -> insights.queueOf(key));
        this.status = status(recording.startNanos(), true);
    }

    /** Opens and checks a file, and stands where its keys are first known. Blocks. */
    public static Replay open(Path file, LongSupplier real) throws IOException {
        Recording recording = Recording.open(file);
        try {
            Replay replay = new Replay(recording, real);
            replay.moveTo(recording.firstKeysNanos());
            return replay;
        } catch (UncheckedIOException changed) {
            recording.close();
            throw changed.getCause();
        }
    }

    private ReplayInsights fresh() {
        return new ReplayInsights(queries, recorded::wallMillis);
    }

    /** What is replayed. */
    public RecordingFacts recorded() {
        return recorded;
    }

    /** What the recording feeds; to be listened to before {@link #start}. */
    public Store store() {
        return seeker.store();
    }

    /** What can be said at the instant that is shown. */
    public Insights insights() {
        return new Insights() {
            @Override
            public InsightSnapshot newest() {
                return insights.insight();
            }

            @Override
            public void query(UnaryOperator<InsightQuery> change) {
                queries.query(change);
            }
        };
    }

    /** The instant that is shown, for countdowns: it moves smoothly while the recording plays. */
    public long nowNanos() {
        return clock.isMoving() ? clock.getAsLong() : status.shownNanos();
    }

    /** Which figures are too high at the instant that is shown. */
    public Alarms alarms() {
        return new Alarms() {
            @Override
            public AlarmsSnapshot newest() {
                return insights.alarms();
            }

            @Override
            public void watch(List<Threshold> thresholds) {
                queries.watch(thresholds);
            }
        };
    }

    @Override
    public ReplayStatus status() {
        return status;
    }

    /** Begins to keep the store up with the clock. */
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
                needsPast || catchUp.isReading() ? OptionalLong.of(sinceNanos) : OptionalLong.empty();
        return new ReplayStatus(shownNanos, clock.isPlaying(), isReading, partlySince, problem);
    }

    /** Changes how the state is looked at. */
    public void dispatch(Action action) {
        tasks.add(() -> seeker.store().dispatch(action));
    }

    /** Has the wait queues of these keys shown. */
    public void watchQueues(Set<Key> keys) {
        tasks.add(() -> queues.watch(keys));
    }

    private void run(ReplayListener listener) {
        try {
            while (!Thread.currentThread().isInterrupted()) {
                boolean hasArrived = turn(listener);
                long restMillis = clock.isPlaying() ? TURN_MILLIS : REST_MILLIS;
                Runnable task = tasks.poll(hasArrived ? restMillis : 0, TimeUnit.MILLISECONDS);
                while (task != null) {
                    carryOut(task);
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
        try {
            recording.close();
        } catch (IOException readOnly) {
            // It was only read: nothing is lost with it.
        }
    }

    private void carryOut(Runnable task) {
        problem = Optional.empty();
        try {
            task.run();
        } catch (UncheckedIOException changed) {
            stay(changed);
        }
    }

    /** Goes a part of the way at least to what the clock shows; returns whether it is there. */
    private boolean turn(ReplayListener listener) throws InterruptedException {
        try {
            boolean hasArrived = advance();
            listener.show();
            status = status(seeker.nowNanos(), !hasArrived);
            return hasArrived;
        } catch (UncheckedIOException changed) {
            stay(changed);
            return true;
        }
    }

    private boolean advance() {
        long wantedNanos = clock.getAsLong();
        if (!clock.isMoving() && wantedNanos != status.shownNanos()) {
            status = status(status.shownNanos(), true);
        }
        boolean hasArrived = clock.isMoving()
                ? seeker.playTowards(wantedNanos, EVENTS_A_STEP)
                : seeker.goTowards(wantedNanos, EVENTS_A_JUMP);
        readHistory(hasArrived);
        queues.fill();
        refresh(hasArrived && !clock.isPlaying());
        if (hasArrived) {
            clock.arrivedAt(wantedNanos);
        } else {
            clock.waitFor(seeker.nowNanos());
        }
        return hasArrived;
    }

    /** What is shown after a jump follows from a short time before it at first, and from a longer one once that was read. */
    private void readHistory(boolean hasArrived) {
        if (seeker.beganNanos() != begunNanos) {
            catchUp.forget();
            begunNanos = seeker.beganNanos();
            sinceNanos = begunNanos;
            needsPast = true;
        }
        catchUp.follow(seeker.nowNanos());
        catchUp.take().ifPresent(this::learn);
        if (hasArrived && needsPast) {
            needsPast = false;
            catchUp.readBefore(sinceNanos, seeker.nowNanos());
        }
    }

    private void learn(InsightCatchUp.Found found) {
        ReplayInsights next = found.at(seeker.nowNanos());
        next.refresh(seeker.nowNanos());
        insights = next;
        sinceNanos = found.sinceNanos();
        needsPast = true;
    }

    /** Works figures out for whoever looks at what stands; otherwise no more often than they are read. */
    private void refresh(boolean stands) {
        long now = real.getAsLong();
        if (stands || now - refreshedNanos >= REST_MILLIS * NANOS_PER_MILLI) {
            refreshedNanos = now;
            insights.refresh(seeker.nowNanos());
        }
    }

    /** What was shown before stays. */
    private void stay(UncheckedIOException changed) {
        IOException cause = Objects.requireNonNull(changed.getCause());
        clock.pause();
        clock.moveTo(status.shownNanos());
        problem = Optional.of(Problem.from(cause));
        status = status(status.shownNanos(), false);
    }

    /** Ends it, and closes the file. */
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
