package io.ticketing.app.past;

import io.ticketing.app.insight.InsightFeed;
import io.ticketing.app.past.JoinedSteps.Step;
import io.ticketing.app.replay.ReplayInsights;
import io.ticketing.app.state.Action;
import io.ticketing.app.state.Changes;
import io.ticketing.app.state.ConsoleState;
import io.ticketing.app.state.EarlierEvents;
import io.ticketing.app.state.LeaderChange;
import io.ticketing.app.state.Link;
import io.ticketing.app.state.NodeState;
import io.ticketing.app.state.Store;
import io.ticketing.app.state.Target;
import io.ticketing.app.state.Tokens;
import io.ticketing.app.threshold.AlarmFeed;
import io.ticketing.app.words.AppProblem;
import io.ticketing.problem.Problem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Fills a console from the past of the server that it has connected to. The present is shown meanwhile: a thread of its own works
 * insight and alarms out anew, from the past and then from the steps seen live, and they take over between two steps of the store.
 */
public final class Backfill implements AutoCloseable {
    /** Steps, keys that changed and events which wait for the past: some 200 MB. */
    private static final int MOST_WAITING = 1_000_000;

    /** For the other nodes of a cluster to answer, after its leader. */
    private static final long NODES_NANOS = 2_000_000_000L;

    private static final Duration CLOSE_PATIENCE = Duration.ofSeconds(5);

    /** The present comes first: about so long it takes to show each 100,000 keys. */
    private static final long TABLE_NANOS = 300_000_000L;

    private final Store store;
    private final InsightFeed insights;
    private final AlarmFeed alarms;
    private final Consumer<Problem> problems;
    private final Store.Subscription subscription;
    private volatile @Nullable Run run;

    /** Also those of earlier connections, which may still be deleting their files. */
    private final List<Thread> readers = new ArrayList<>();

    /**
     * Follows a store whose clock is {@link System#nanoTime}.
     *
     * @param problems told, on any thread, when a past cannot be read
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
            // Without replaceAll the server was restarted under our eyes, and nothing of it went unseen.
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

    /** Returns when the temporary files are deleted, or after some seconds. */
    @Override
    public synchronized void close() {
        subscription.close();
        cancel();
        try {
            for (Thread reader : readers) {
                var _ = reader.join(CLOSE_PATIENCE);
            }
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
    }

    /** The filling for one connection. */
    private final class Run {
        private final ReplayInsights rebuilt =
                ReplayInsights.ofPresent(insights.newest().query(), alarms.thresholds());
        private final JoinedSteps joined =
                new JoinedSteps(step -> rebuilt.accept(step.state(), step.changes(), step.atNanos()));
        private final Queue<Step> waiting = new ConcurrentLinkedQueue<>();
        private long weight;
        private @Nullable Step firstLive;
        private volatile @Nullable Thread reader;
        private volatile boolean hasFailed;

        void onStep(Step step) {
            if (!step.state().earlier().equals(EarlierEvents.NONE)) {
                catchUp();
                rebuilt.handOver(insights, alarms);
                run = null;
            } else if (hasFailed) {
                cancel();
            } else if (weight > MOST_WAITING) {
                cancel();
                problems.accept(AppProblem.of("past.unread", AppProblem.of("past.slow")));
            } else {
                keep(step);
            }
        }

        private void keep(Step step) {
            Changes changes = step.changes();
            if (firstLive == null && step.state().link().isLive()) {
                firstLive = step;
            }
            if (firstLive != null || !changes.events().isEmpty()) {
                waiting.add(step);
                weight += 1
                        + changes.events().size()
                        + (step.atNanos() == seamNanos() ? 0 : changes.keys().size());
            }
            if (firstLive != null && reader == null) {
                beginWhenReady(step);
            }
        }

        private long seamNanos() {
            return firstLive == null ? 0 : firstLive.atNanos();
        }

        private void beginWhenReady(Step step) {
            List<NodeState> nodes = step.state().nodes().all();
            long liveNanos = step.atNanos() - seamNanos();
            if (liveNanos < TABLE_NANOS * (step.state().facts().keysInAll() / 100_000)
                    || (liveNanos < NODES_NANOS
                            && nodes.stream().anyMatch(node -> node.link() instanceof Link.Connecting))) {
                return;
            }
            if (nodes.stream().anyMatch(NodeState::offersPast)) {
                reader = Thread.ofPlatform().name("console-backfill").daemon().start(() -> read(step.state()));
                readers.removeIf(earlier -> !earlier.isAlive());
                readers.add(reader);
            } else {
                cancel();
            }
        }

        private void read(ConsoleState live) {
            try (FetchedPast history = FetchedPast.of(live, Duration.ZERO, PastRecordings.BYTES_TO_SHOW)) {
                List<LeaderChange> leaderChanges = play(history, live);
                EarlierEvents earlier = joined.earlier();
                catchUp();
                store.dispatch(new Action.PastRead(() -> equals(run), earlier, leaderChanges));
            } catch (IOException | UncheckedIOException | InterruptedException failed) {
                if (equals(run)) {
                    problems.accept(AppProblem.of("past.unread", Problem.from(failed)));
                }
                hasFailed = true;
            }
        }

        /** Up to the first live step, through a store of its own, which knows whose events count. */
        private List<LeaderChange> play(FetchedPast history, ConsoleState live) throws IOException {
            Target all = new Target(
                    "", live.nodes().all().stream().map(NodeState::endpoint).toList(), Tokens.NONE);
            Store past = Store.ofCaller(history::nowNanos);
            past.dispatch(new Action.TargetChosen(all, false));
            rebuilt.accept(
                    ConsoleState.EMPTY.withTarget(live.target()),
                    Changes.allGone(),
                    history.isEmpty() ? seamNanos() : Math.min(history.nowNanos(), seamNanos()));
            var _ = past.listen((state, changes) ->
                    joined.addEarlier(new Step(state.withTarget(live.target()), changes, history.nowNanos())));
            for (var entry = history.next();
                    entry.isPresent() && history.nowNanos() < seamNanos();
                    entry = history.next()) {
                past.dispatch(
                        new Action.Observed(all, entry.get().node(), entry.get().signal()));
            }
            return past.state().nodes().leadership().changes();
        }

        /** Events may come before the keys do; the server was not unheard for that. */
        private void catchUp() {
            Step seam = Objects.requireNonNull(firstLive);
            for (Step step = waiting.poll(); step != null; step = waiting.poll()) {
                joined.addLive(
                        step.atNanos() < seam.atNanos()
                                ? new Step(seam.state(), step.changes(), seam.atNanos())
                                : step);
            }
        }
    }
}
