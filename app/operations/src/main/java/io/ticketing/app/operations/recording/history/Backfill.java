package io.ticketing.app.operations.recording.history;

import io.ticketing.app.operations.analysis.Analysis;
import io.ticketing.app.operations.analysis.LiveAnalysis;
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
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Loads a server's history into a store that has just connected, and that follows the live data in the meantime. A
 * background thread feeds a new {@link Analysis} with the history and then with the live updates. That analysis is handed
 * over between two updates of the store.
 */
public final class Backfill implements AutoCloseable {
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

    private final Store store;
    private final Supplier<Analysis> fresh;
    private final Consumer<HistoryOutcome> progress;
    private final Store.Subscription subscription;
    private volatile @Nullable Run run;
    private volatile Preparation preparation = server -> server;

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
        this.run = store.state().target().isPresent() ? new Run() : null;
        this.subscription = store.listen(this::onStep);
    }

    /** Loads each history into the live analysis of the store, and reports those that cannot be read. */
    public static Backfill into(LiveAnalysis live, Store store, Consumer<Problem> problems) {
        return new Backfill(store, live::fresh, outcome -> {
            if (outcome instanceof HistoryOutcome.Read(Analysis rebuilt)) {
                live.continueWith(rebuilt);
            } else if (outcome instanceof HistoryOutcome.Failed(Problem problem)) {
                problems.accept(AppProblem.of("past.unread", problem));
            }
            live.setLoadingHistory(outcome.progress());
        });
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

    private synchronized void onStep(ConsoleState state, Changes changes) {
        Run current = run;
        if (changes.newServer() && changes.replaceAll() && state.target().isPresent()) {
            cancel();
            run = new Run();
            progress.accept(new HistoryOutcome.NotReached());
        } else if (current != null && changes.newServer()) {
            end(new HistoryOutcome.Abandoned());
        } else if (current != null) {
            current.onStep(new Step(state, changes, System.nanoTime()));
        }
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

    /** Loads the history for one connection. */
    private final class Run {
        private final Analysis rebuilt = fresh.get();
        private final HistoryJoin join = new HistoryJoin(rebuilt);
        private volatile @Nullable Thread reader;
        private volatile @Nullable Problem failure;

        void onStep(Step step) {
            join.keep(step);
            if (!step.state().earlier().equals(HistoryEvents.NONE)) {
                join.catchUp();
                end(new HistoryOutcome.Read(rebuilt));
            } else if (failure != null) {
                end(new HistoryOutcome.Failed(failure));
            } else if (join.isOverfull()) {
                end(new HistoryOutcome.Failed(AppProblem.of("past.slow")));
            } else if (reader == null && join.isReady(step.state(), step.atNanos())) {
                begin(step.state());
            } else if (reader != null) {
                progress.accept(new HistoryOutcome.Reading(join.progress()));
            }
        }

        private void begin(ConsoleState live) {
            if (live.nodes().all().stream().anyMatch(NodeState::offersHistory)) {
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
                store.dispatch(new Action.HistoryRead(() -> equals(run), earlier, past));
                problem = null;
            } catch (IOException | UncheckedIOException | InterruptedException failed) {
                problem = Problem.from(failed);
            } finally {
                failure = problem;
            }
        }
    }
}
