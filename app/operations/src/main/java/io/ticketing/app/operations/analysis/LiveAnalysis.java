package io.ticketing.app.operations.analysis;

import io.ticketing.app.operations.analysis.alarms.AlarmSource;
import io.ticketing.app.operations.analysis.alarms.AlarmsSnapshot;
import io.ticketing.app.operations.analysis.findings.DiagnosisScope;
import io.ticketing.app.operations.analysis.findings.stored.StoredDiagnosis;
import io.ticketing.app.operations.analysis.locks.LockSpan;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.state.Changes;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.Store;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Runs an {@link Analysis} of a store on its own thread, and publishes the results several times a second, or once while nothing happens. The store's
 * thread only adds its updates to a bounded queue. This class is thread-safe.
 */
public final class LiveAnalysis implements AutoCloseable {
    /** A server begins a connection with up to 65,536 earlier events, and goes on sending while they are booked. */
    private static final int MAX_EVENTS = 150_000;

    private static final int PAUSE_FACTOR = 3;
    private static final long MIN_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long RESTING_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long MAX_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final AnalysisRequest request = new AnalysisRequest();
    private final LongSupplier nanoTime;
    private final InstantSource clock;
    private final Store.Subscription subscription;
    private final Thread thread;
    private final HangDetector hangDetector;
    private volatile Fed fed;
    private volatile InsightSnapshot insight = InsightSnapshot.NONE;
    private volatile AlarmsSnapshot alarms = AlarmsSnapshot.NONE;
    private volatile OptionalDouble historyShare = OptionalDouble.empty();
    /** The server of the store, the last state that was applied, and the server of the results. */
    private volatile Optional<Target> chosen = Optional.empty();

    private ConsoleState applied = ConsoleState.EMPTY;
    private volatile Optional<Target> published = Optional.empty();

    private long publishedNanos;
    private boolean hasNews = true;

    /** An analysis, and the updates that have not been applied to it yet. */
    private record Fed(Analysis analysis, EventBacklog backlog) {
        Fed(Analysis analysis) {
            this(analysis, new EventBacklog(MAX_EVENTS));
        }
    }

    /**
     * Follows the store from now on.
     *
     * @param nanoTime the store's monotonic clock
     * @param clock the wall clock for the times of alarms
     */
    public LiveAnalysis(Store store, LongSupplier nanoTime, InstantSource clock) {
        this.nanoTime = nanoTime;
        this.clock = clock;
        this.publishedNanos = nanoTime.getAsLong();
        this.hangDetector = new HangDetector(nanoTime);
        this.fed = new Fed(fresh());
        this.subscription = store.listen((state, changes) -> {
            chosen = state.target();
            fed.backlog().add(state, changes, nanoTime.getAsLong());
        });
        this.thread = Thread.ofPlatform().name("console-insight").daemon().start(this::run);
    }

    /** Returns the results. They are empty from the choice of another server until they are about that one. */
    public InsightSource insights() {
        return request.insightsFrom(this::newest, () -> fed.backlog().wake());
    }

    private InsightSnapshot newest() {
        if (hasStopped()) {
            return InsightSnapshot.STOPPED;
        }
        return areResultsOfChosenServer() ? insight : InsightSnapshot.NONE;
    }

    /** An {@link Analysis} recovers from its own errors. This covers one that hangs, and an error in this class. */
    private boolean hasStopped() {
        return !thread.isAlive() || hangDetector.hangs();
    }

    private boolean areResultsOfChosenServer() {
        Optional<Target> server = chosen;
        return published.isEmpty()
                || published.equals(server)
                || published.flatMap(was -> server.filter(was::isSameServerAs)).isPresent();
    }

    public AlarmSource alarms() {
        return request.alarmsFrom(() -> areResultsOfChosenServer() && !hasStopped() ? alarms : AlarmsSnapshot.NONE);
    }

    /** Returns an empty analysis with the same clocks, queries and thresholds. */
    public Analysis fresh() {
        return new Analysis(
                request, nanos -> new ClockMapping(nanoTime.getAsLong(), clock.millis()).wallMillisAt(nanos));
    }

    /** Returns what internal errors have cost the analysis in use, as of its last results. */
    public DiagnosisScope.Failures failures() {
        return fed.analysis().insight().diagnosis().scope().failures();
    }

    /** See {@link Analysis#setLoadingHistory}. */
    public void setLoadingHistory(OptionalDouble share) {
        historyShare = share;
    }

    /** Continues with an analysis that has seen the server's history and all updates so far. Call it on the store's thread. */
    public void continueWith(Analysis next) {
        Fed before = fed;
        fed = new Fed(next);
        before.backlog().wake();
    }

    private void run() {
        Analysis analysis = fed.analysis();
        long earliestNanos = nanoTime.getAsLong();
        try {
            while (!Thread.currentThread().isInterrupted()) {
                Fed current = fed;
                if (!current.analysis().equals(analysis)) {
                    current.analysis().numberAlarmsAfter(analysis);
                    analysis = current.analysis();
                    hasNews = true;
                }
                earliestNanos = turn(current, earliestNanos);
            }
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        } finally {
            subscription.close();
        }
    }

    /** Applies the next updates or publishes the results, and returns when results may next be published. */
    private long turn(Fed current, long earliestNanos) throws InterruptedException {
        List<BacklogPart> steps = current.backlog().take(millisUntilDue(earliestNanos));
        OptionalDouble share = historyShare;
        // An analysis that has been replaced will never know the history.
        current.analysis().setLoadingHistory(current.equals(fed) ? share : OptionalDouble.of(1));
        long nextNanos = earliestNanos;
        for (int index = 0; index < steps.size(); index++) {
            BacklogPart step = steps.get(index);
            boolean lackedFirstAnswer = !hasFirstAnswer(applied);
            apply(step, current.analysis());
            // An operator who has just been paged must not wait until tens of thousands of events have been booked.
            boolean isFirstAnswer = lackedFirstAnswer && hasFirstAnswer(applied);
            if (isFirstAnswer || (index < steps.size() - 1 && millisUntilDue(nextNanos) <= 0)) {
                nextNanos = publish(current, step.atNanos());
            }
        }
        return millisUntilDue(nextNanos) > 0 ? nextNanos : publish(current, nanoTime.getAsLong());
    }

    private void apply(BacklogPart step, Analysis analysis) {
        ConsoleState state = step.state();
        Changes changes = step.changes();
        hasNews |= !changes.equals(Changes.NONE)
                || !state.link().isLive()
                || !state.journal().equals(applied.journal());
        analysis.accept(state, changes, step.atNanos());
        applied = state;
    }

    /** Returns whether the keys and a monitor's diagnosis have both arrived. */
    private static boolean hasFirstAnswer(ConsoleState state) {
        return state.link().isLive() && StoredDiagnosis.ofJudge(state.journal()).isPresent();
    }

    private long millisUntilDue(long earliestNanos) {
        boolean isResting = !hasNews && insight.query().equals(request.query());
        long dueNanos = isResting ? Math.max(earliestNanos, publishedNanos + RESTING_INTERVAL_NANOS) : earliestNanos;
        return TimeUnit.NANOSECONDS.toMillis(dueNanos - nanoTime.getAsLong());
    }

    /** If very many keys make the results slow to compute, they are due less often, to leave time for the events. */
    private long publish(Fed current, long atNanos) {
        long startNanos = nanoTime.getAsLong();
        Analysis analysis = current.analysis();
        analysis.refresh(atNanos);
        alarms = analysis.alarms();
        insight = analysis.insight();
        published = applied.target();
        publishedNanos = startNanos;
        hangDetector.noteResults();
        // The bars of a timeline grow without any event.
        hasNews = insight.timeline().spans().stream().anyMatch(span -> span.outcome() == LockSpan.SpanOutcome.LASTS);
        long endNanos = nanoTime.getAsLong();
        return endNanos + Math.clamp(PAUSE_FACTOR * (endNanos - startNanos), MIN_INTERVAL_NANOS, MAX_INTERVAL_NANOS);
    }

    @Override
    public void close() {
        subscription.close();
        thread.interrupt();
    }
}
