package io.ticketing.app.operations.recording.history;

import io.ticketing.app.operations.analysis.Analysis;
import io.ticketing.app.operations.analysis.LiveAnalysis;
import io.ticketing.app.operations.analysis.findings.DiagnosisScope;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.recording.history.JoinedSteps.Step;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.Changes;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.HistoryEvents;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.app.operations.state.Store;
import io.ticketing.problem.Problem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Loads a server's history into a store that has just connected, and that follows the live data in the meantime. A
 * background thread feeds a new {@link Analysis} with the history and then with the live updates. That analysis is handed
 * over between two updates of the store. The same can be repeated for an analysis that an internal error has made begin afresh.
 */
public final class Backfill implements AutoCloseable {
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

    /** The history may contain what caused an internal error, so it is not read again after each. */
    private static final long RELOAD_EVERY_NANOS = TimeUnit.MINUTES.toNanos(10);

    /** A server adds to its history twice a second, so the newest events must come from the connection. */
    private static final long OVERLAP_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Store store;
    private final Supplier<Analysis> fresh;
    private final Consumer<HistoryOutcome> progress;
    private final Store.Subscription subscription;
    private volatile @Nullable Run run;
    private volatile Preparation preparation = server -> server;
    private volatile Supplier<DiagnosisScope.Failures> failures = () -> DiagnosisScope.Failures.NONE;
    private long reloadableNanos = System.nanoTime();

    /**
     * The threads that download a history, including those of earlier connections, which may still be deleting their
     * files.
     */
    private final List<Thread> readers = new ArrayList<>();

    /**
     * Loads the history of the store's current target, if it has one, and of each later one. The store's clock must be
     * {@link System#nanoTime}.
     *
     * @param fresh creates an empty analysis
     * @param progress is called on the store's thread
     */
    public Backfill(Store store, Supplier<Analysis> fresh, Consumer<HistoryOutcome> progress) {
        this.store = store;
        this.fresh = fresh;
        this.progress = progress;
        this.run = store.state().target().isPresent() ? new Run(false) : null;
        this.subscription = store.listen(this::onStep);
    }

    /** Loads each history into the live analysis of the store, and reports those that cannot be read. */
    public static Backfill into(LiveAnalysis live, Store store, Consumer<Problem> problems) {
        Backfill backfill = new Backfill(store, live::fresh, outcome -> {
            if (outcome instanceof HistoryOutcome.Read(Analysis rebuilt)) {
                live.continueWith(rebuilt);
            } else if (outcome instanceof HistoryOutcome.Failed(Problem problem)) {
                problems.accept(AppProblem.of("past.unread", problem));
            }
            live.setLoadingHistory(outcome.progress());
        });
        backfill.reloadAfter(live::failures);
        return backfill;
    }

    /** What must happen before a server's history is analysed, because that happens only once. */
    @FunctionalInterface
    public interface Preparation {
        /** Waits until everything is ready, and returns the server with the token that it accepts now. */
        Target await(Target server) throws InterruptedException;
    }

    /** Sets what the background thread waits for before it reads a history. */
    public void prepareWith(Preparation next) {
        preparation = next;
    }

    /**
     * Has the history read again when the analysis in use has begun afresh. That one no longer knows what is usual, and
     * would take a hang for a long hold.
     *
     * @param ofAnalysisInUse is called on the store's thread
     */
    void reloadAfter(Supplier<DiagnosisScope.Failures> ofAnalysisInUse) {
        failures = ofAnalysisInUse;
    }

    private synchronized void onStep(ConsoleState state, Changes changes) {
        Run current = run;
        if (changes.newServer() && changes.replaceAll() && state.target().isPresent()) {
            cancel();
            run = new Run(false);
            reloadableNanos = System.nanoTime();
            progress.accept(new HistoryOutcome.NotReached());
        } else if (current != null && changes.newServer()) {
            end(new HistoryOutcome.Abandoned());
        } else if (current != null) {
            current.onStep(new Step(state, changes, System.nanoTime()));
        } else if (isReloadDue(state)) {
            reloadableNanos = System.nanoTime() + RELOAD_EVERY_NANOS;
            run = new Run(true);
            progress.accept(new HistoryOutcome.NotReached());
        }
    }

    private boolean isReloadDue(ConsoleState state) {
        OptionalLong restartedNanos = failures.get().restartedNanos();
        return restartedNanos.isPresent() && restartedNanos.getAsLong() - reloadableNanos >= 0 && offersHistory(state);
    }

    private static boolean offersHistory(ConsoleState state) {
        return state.nodes().all().stream().anyMatch(NodeState::offersHistory);
    }

    private void end(HistoryOutcome outcome) {
        cancel();
        progress.accept(outcome);
    }

    private void cancel() {
        Run current = run;
        run = null;
        if (current != null && current.reader != null) {
            current.reader.interrupt();
        }
    }

    /** Cancels the loading, and waits a few seconds at most for the temporary files to be deleted. */
    @Override
    public synchronized void close() {
        subscription.close();
        cancel();
        try {
            for (Thread reader : readers) {
                var _ = reader.join(CLOSE_TIMEOUT);
            }
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
    }

    /** Loads the history once. A reload leaves the store as it is, because only the analysis has forgotten anything. */
    private final class Run {
        private final boolean isReload;
        private final long begunNanos = System.nanoTime();
        private final Analysis rebuilt = fresh.get();
        private final HistoryJoin join = new HistoryJoin(rebuilt);
        private volatile @Nullable Thread reader;
        private volatile @Nullable Problem failure;
        private volatile boolean isRead;
        private boolean lacksKeys;

        Run(boolean isReload) {
            this.isReload = isReload;
            this.lacksKeys = isReload;
        }

        void onStep(Step step) {
            keep(step);
            if (isReload ? isRead : !step.state().earlier().equals(HistoryEvents.NONE)) {
                join.catchUp();
                end(new HistoryOutcome.Read(rebuilt));
            } else if (failure != null) {
                end(new HistoryOutcome.Failed(failure));
            } else if (join.isOverfull()) {
                end(new HistoryOutcome.Failed(AppProblem.of("past.slow")));
            } else if (reader == null && isReady(step)) {
                begin(step.state());
            } else if (reader != null) {
                progress.accept(new HistoryOutcome.Reading(join.progress()));
            }
        }

        /** A connection begins with the recent events and all keys. A reload has to collect both itself. */
        private void keep(Step step) {
            if (!lacksKeys) {
                join.keep(step);
                return;
            }
            join.keepEvents(step);
            if (step.atNanos() - begunNanos >= OVERLAP_NANOS
                    && step.state().link().isLive()) {
                lacksKeys = false;
                join.keep(new Step(step.state(), store.keys().asChanges(), step.atNanos()));
            }
        }

        private boolean isReady(Step step) {
            return join.isReady(step.state(), step.atNanos())
                    && (!isReload || join.haveEventsReachedSeam(step.state()));
        }

        private void begin(ConsoleState live) {
            if (offersHistory(live)) {
                progress.accept(new HistoryOutcome.Reading(0));
                reader = Thread.ofPlatform().name("console-backfill").daemon().start(() -> read(live));
                readers.removeIf(earlier -> !earlier.isAlive());
                readers.add(reader);
            } else {
                end(new HistoryOutcome.NotKept());
            }
        }

        private void read(ConsoleState live) {
            // Commands wait for an outcome, so even a bug must produce one.
            Problem problem = AppProblem.of("past.broken");
            try {
                Target server = preparation.await(live.target().orElseThrow());
                Store past = join.read(live.withTarget(Optional.of(server)));
                HistoryEvents earlier = join.earlier();
                join.catchUp();
                isRead = true;
                store.dispatch(new Action.HistoryRead(() -> !isReload && equals(run), earlier, past));
                problem = null;
            } catch (IOException | UncheckedIOException | InterruptedException failed) {
                problem = Problem.from(failed);
            } finally {
                failure = problem;
                if (problem != null && equals(run)) {
                    // This changes nothing, but the outcome is told at an update, and a silent server causes none.
                    store.dispatch(new Action.HistoryRead(() -> false, HistoryEvents.NONE, store));
                }
            }
        }
    }
}
