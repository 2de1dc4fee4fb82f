package io.ticketing.app.past;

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
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/**
 * Puts a server's history in front of the steps that are seen live, for one connection. Live steps wait here until the history has been
 * read. {@link #keep} and the two questions belong to the thread of the live steps. Reading and catching up may run on another thread,
 * one at a time.
 */
final class HistoryJoin {
    /** Steps, changed keys and events that wait for the history. So many take about 200 MB. */
    private static final int MAX_WAITING = 1_000_000;

    /** How long the other nodes of a cluster have to answer after its leader. */
    private static final long NODES_NANOS = 2_000_000_000L;

    /** The present comes first, and showing 100,000 keys takes about this long. */
    private static final long TABLE_NANOS = 300_000_000L;

    private final ReplayInsights insights;
    private final JoinedSteps joined;
    private final Queue<Step> waiting = new ConcurrentLinkedQueue<>();
    private long weight;
    private @Nullable Step firstLive;

    /** @param insights is fed the history and then the live steps; it must have seen nothing yet */
    HistoryJoin(ReplayInsights insights) {
        this.insights = insights;
        this.joined = new JoinedSteps(step -> insights.accept(step.state(), step.changes(), step.atNanos()));
    }

    /** Keeps a live step for {@link #catchUp}. */
    void keep(Step step) {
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
    }

    /** Returns whether more has been kept than may wait. */
    boolean isOverfull() {
        return weight > MAX_WAITING;
    }

    /** Returns whether it is time to read the history: the keys are known, and the nodes have had time to answer. */
    boolean isReady(ConsoleState state, long nowNanos) {
        long liveNanos = nowNanos - seamNanos();
        return firstLive != null
                && liveNanos >= TABLE_NANOS * (state.facts().keysInAll() / 100_000)
                && (liveNanos >= NODES_NANOS
                        || state.nodes().all().stream().noneMatch(node -> node.link() instanceof Link.Connecting));
    }

    /** Returns the instant at which the history ends and the live steps begin; 0 before the first live step. */
    long seamNanos() {
        return firstLive == null ? 0 : firstLive.atNanos();
    }

    /** Downloads the history and plays it up to the first live step. Blocks, and returns the changes of leader in it. */
    List<LeaderChange> read(ConsoleState live) throws IOException, InterruptedException {
        try (FetchedPast history = FetchedPast.of(live, Duration.ZERO, PastRecordings.BYTES_TO_SHOW)) {
            return play(history, live);
        }
    }

    /** The history goes through a store of its own, which knows whose events count. */
    private List<LeaderChange> play(FetchedPast history, ConsoleState live) throws IOException {
        Target all = new Target(
                "", live.nodes().all().stream().map(NodeState::endpoint).toList(), Tokens.NONE);
        Store past = Store.ofCaller(history::nowNanos);
        past.dispatch(new Action.TargetChosen(all, false));
        insights.accept(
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

    /** Returns the last events of the history. Ask after {@link #read} and before {@link #catchUp}. */
    EarlierEvents earlier() {
        return joined.earlier();
    }

    /** Plays the live steps that wait. Events may come before the keys do, which does not mean that the server was unheard. */
    void catchUp() {
        Step seam = Objects.requireNonNull(firstLive);
        for (Step step = waiting.poll(); step != null; step = waiting.poll()) {
            joined.addLive(
                    step.atNanos() < seam.atNanos() ? new Step(seam.state(), step.changes(), seam.atNanos()) : step);
        }
    }
}
