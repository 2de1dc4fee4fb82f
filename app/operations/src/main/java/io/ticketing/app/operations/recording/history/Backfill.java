package io.ticketing.app.operations.recording.history;

import io.ticketing.app.operations.analysis.InsightFeed;
import io.ticketing.app.operations.analysis.alarms.AlarmFeed;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.recording.history.JoinedSteps.Step;
import io.ticketing.app.operations.recording.replay.ReplayInsights;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.Changes;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.HistoryEvents;
import io.ticketing.app.operations.state.LeaderChange;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.app.operations.state.Store;
import io.ticketing.problem.Problem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Loads the server's history (its record of past lock activity) into a console that has just connected. The console
 * shows live data in the meantime. A background thread recomputes the statistics and alarms from the history followed
 * by the live updates. The results replace the live ones between two updates of the console's state.
 */
public final class Backfill implements AutoCloseable {
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

    private final Store store;
    private final InsightFeed insights;
    private final AlarmFeed alarms;
    private final Consumer<Problem> problems;
    private final Store.Subscription subscription;
    private volatile @Nullable Run run;

    /**
     * The threads that download a history, including those of earlier connections, which may still be deleting their
     * files.
     */
    private final List<Thread> readers = new ArrayList<>();

    /**
     * Subscribes to the console's state. The clock of {@code store} must be {@link System#nanoTime}.
     *
     * @param problems called on any thread when the server's history cannot be read
     */
    public Backfill(Store store, InsightFeed insights, AlarmFeed alarms, Consumer<Problem> problems) {
        this.store = store;
        this.insights = insights;
        this.alarms = alarms;
        this.problems = problems;
        this.subscription = store.listen(this::onStep);
    }

    private synchronized void onStep(ConsoleState state, Changes changes) {
        Run current = run;
        if (changes.newServer()) {
            cancel();
            // Without replaceAll, the server has restarted while the console was watching, so there is no history to
            // catch up on.
            run = changes.replaceAll() && state.target().isPresent() ? new Run() : null;
        } else if (current != null) {
            current.onStep(new Step(state, changes, System.nanoTime()));
        }
        insights.setLoadingHistory(run != null);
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
        private final ReplayInsights rebuilt =
                ReplayInsights.ofPresent(insights.newest().query(), alarms.thresholds());
        private final HistoryJoin join = new HistoryJoin(rebuilt);
        private volatile @Nullable Thread reader;
        private volatile boolean hasFailed;

        void onStep(Step step) {
            if (!step.state().earlier().equals(HistoryEvents.NONE)) {
                join.catchUp();
                rebuilt.handOver(insights, alarms);
                run = null;
            } else if (hasFailed) {
                cancel();
            } else if (join.isOverfull()) {
                cancel();
                problems.accept(AppProblem.of("past.unread", AppProblem.of("past.slow")));
            } else {
                join.keep(step);
                if (reader == null && join.isReady(step.state(), step.atNanos())) {
                    begin(step.state());
                }
            }
        }

        private void begin(ConsoleState live) {
            if (live.nodes().all().stream().anyMatch(NodeState::offersHistory)) {
                reader = Thread.ofPlatform().name("console-backfill").daemon().start(() -> read(live));
                readers.removeIf(earlier -> !earlier.isAlive());
                readers.add(reader);
            } else {
                cancel();
            }
        }

        private void read(ConsoleState live) {
            try {
                List<LeaderChange> leaderChanges = join.read(live);
                HistoryEvents earlier = join.earlier();
                join.catchUp();
                store.dispatch(new Action.HistoryRead(() -> equals(run), earlier, leaderChanges));
            } catch (IOException | UncheckedIOException | InterruptedException failed) {
                if (equals(run)) {
                    problems.accept(AppProblem.of("past.unread", Problem.from(failed)));
                }
                hasFailed = true;
            }
        }
    }
}
