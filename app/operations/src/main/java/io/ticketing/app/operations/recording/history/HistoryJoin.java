package io.ticketing.app.operations.recording.history;

import io.ticketing.app.operations.analysis.Analysis;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.Tokens;
import io.ticketing.app.operations.recording.SilentNodes;
import io.ticketing.app.operations.recording.history.JoinedSteps.Step;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.Changes;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.HistoryEvents;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.app.operations.state.Link;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.app.operations.state.Store;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.JournalDepth;
import io.ticketing.protocol.HostPort;
import io.ticketing.recording.SignalEntry;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Joins a server's history with the live state updates of one connection. The updates are buffered until the history
 * has been read. {@link #read} and {@link #catchUp} may run on another thread, one call at a time. Call the other
 * methods on the thread that receives the updates.
 */
final class HistoryJoin {
    /**
     * The limit on the sum of the state updates, changed keys and events that are buffered while the history is read.
     * This many take about 200 MB.
     */
    private static final int MAX_WAITING = 1_000_000;

    /** How long to wait for the other nodes of a cluster, and for the journal, after the leader has answered. */
    private static final long NODES_NANOS = 2_000_000_000L;

    /**
     * The download is delayed by this long per 100,000 keys, which is about the time that the console needs to show the
     * live keys first.
     */
    private static final long TABLE_NANOS = 300_000_000L;

    private final Analysis analysis;
    private final JoinedSteps joined;
    private final Queue<Step> waiting = new ConcurrentLinkedQueue<>();
    private long weight;
    private @Nullable Step firstLive;
    private OptionalLong beganNanos = OptionalLong.empty();
    private volatile long newestNanos;
    private volatile double progress;

    /** The journal with which the history is replayed, until the live update that brought it has been replayed too. */
    private @Nullable Journal aheadOfUpdates;

    /**
     * Creates an empty instance.
     *
     * @param analysis computes statistics from the history and then from the live updates; it must not have received
     *     any data yet
     */
    HistoryJoin(Analysis analysis) {
        this.analysis = analysis;
        this.joined = new JoinedSteps(this::analyse);
    }

    private void analyse(Step step) {
        ConsoleState state =
                aheadOfUpdates == null ? step.state() : step.state().withJournal(aheadOfUpdates);
        analysis.accept(state, step.changes(), step.atNanos());
        beganNanos = OptionalLong.of(beganNanos.orElse(step.atNanos()));
        double share =
                (step.atNanos() - beganNanos.getAsLong()) / (double) Math.max(1, newestNanos - beganNanos.getAsLong());
        advanceTo(DownloadedHistory.DOWNLOAD_SHARE + (1 - DownloadedHistory.DOWNLOAD_SHARE) * share);
    }

    private void advanceTo(double share) {
        progress = Math.clamp(share, progress, 1);
    }

    /** Returns which share of the work is done, from 0 to 1. Any thread may call this method. */
    double progress() {
        return progress;
    }

    /** Buffers a live state update until {@link #catchUp} processes it. */
    void keep(Step step) {
        Changes changes = step.changes();
        newestNanos = step.atNanos();
        if (firstLive == null && step.state().link().isLive()) {
            firstLive = step;
        }
        if (firstLive != null || !changes.events().isEmpty()) {
            waiting.add(step);
            weight += 1
                    + changes.events().size()
                    + (step.atNanos() == firstLiveNanos() ? 0 : changes.keys().size());
        }
    }

    /** Buffers only the events of an update that comes before the first one for {@link #keep}. */
    void keepEvents(Step step) {
        if (!step.changes().events().isEmpty()) {
            waiting.add(new Step(step.state(), step.changes().withoutKeys(), step.atNanos()));
            weight += step.changes().events().size();
        }
    }

    /** Returns whether the live events have reached the end of the history, so that no later one is also in it. */
    boolean haveEventsReachedSeam(ConsoleState state) {
        return state.facts().eventReach().untilNanos().stream().anyMatch(nanos -> nanos >= firstLiveNanos());
    }

    /** Returns whether more live updates are buffered than the memory limit allows. */
    boolean isOverfull() {
        return weight > MAX_WAITING;
    }

    /** Returns whether it is time to read the history: the keys are known, and the nodes have had time to send their journals. */
    boolean isReady(ConsoleState state, long nowNanos) {
        long liveNanos = nowNanos - firstLiveNanos();
        return firstLive != null
                && state.link().isLive()
                && liveNanos >= TABLE_NANOS * (state.facts().keysInAll() / 100_000)
                && (liveNanos >= NODES_NANOS || haveAllAnswered(state));
    }

    private static boolean haveAllAnswered(ConsoleState state) {
        return state.nodes().all().stream().noneMatch(node -> node.link() instanceof Link.Connecting)
                && state.journal().isReadFrom(state.nodes(), JournalDepth.JOURNAL_DEPTH_RECENT);
    }

    /**
     * Returns the instant of the first state update with a working connection, which is where live data takes over from
     * the history. Returns 0 before that update.
     */
    private long firstLiveNanos() {
        return firstLive == null ? 0 : firstLive.atNanos();
    }

    /**
     * Downloads the server's history and replays it up to the instant at which live data begins. This method blocks,
     * and returns the store into which the history was played.
     */
    Store read(ConsoleState live) throws IOException, InterruptedException {
        try (DownloadedHistory history = DownloadedHistory.of(
                live, List.of(), Duration.ZERO, HistoryRecordings.BYTES_TO_SHOW, this::advanceTo)) {
            return play(history::next, history.isEmpty() ? firstLiveNanos() : history.nowNanos(), live);
        }
    }

    /** The recorded messages of all nodes, in time order. */
    @FunctionalInterface
    interface Entries {
        Optional<SignalEntry> next() throws IOException;
    }

    /**
     * Replays the history through a separate copy of the console's state, which decides at each moment which node's
     * events to use. Each step has the live journal, so that the analysis can start from what a monitor has concluded.
     */
    Store play(Entries history, long startNanos, ConsoleState live) throws IOException {
        AtomicLong nowNanos = new AtomicLong(startNanos);
        Target all = new Target(
                "", live.nodes().all().stream().map(NodeState::endpoint).toList(), Tokens.NONE);
        Store past = Store.onCallingThread(nowNanos::get);
        past.dispatch(new Action.TargetChosen(all, false));
        aheadOfUpdates = live.journal();
        analysis.accept(
                ConsoleState.EMPTY.withTarget(live.target()).withJournal(live.journal()),
                Changes.allGone(),
                Math.min(startNanos, firstLiveNanos()));
        var _ = past.listen((state, changes) ->
                joined.addEarlier(new Step(state.withTarget(live.target()), changes, nowNanos.get())));
        SilentNodes silences = new SilentNodes();
        long service = live.facts().welcome().getService();
        Map<HostPort, Boolean> isOfOtherService = new HashMap<>();
        for (var entry = history.next();
                entry.isPresent() && entry.get().atNanos() < firstLiveNanos();
                entry = history.next()) {
            if (entry.get().signal() instanceof Signal.Connected connected) {
                long recorded = connected.welcome().getService();
                isOfOtherService.put(entry.get().node(), recorded != 0 && service != 0 && recorded != service);
            }
            // The trouble in a history that was copied from another server must not go on in this one's analysis.
            if (isOfOtherService.getOrDefault(entry.get().node(), false)) {
                continue;
            }
            nowNanos.set(entry.get().atNanos());
            silences.before(entry.get(), past.state().nodes())
                    .forEach(added -> past.dispatch(new Action.Observed(all, added.node(), added.signal())));
            past.dispatch(
                    new Action.Observed(all, entry.get().node(), entry.get().signal()));
        }
        return past;
    }

    /** Returns the last events of the history. Call it after {@link #read} and before {@link #catchUp}. */
    HistoryEvents earlier() {
        return joined.earlier();
    }

    /**
     * Replays the live updates that were buffered while the history was read. Events that arrived before the first keys
     * are moved to the first update with a working connection, so that they do not look like a time without a
     * connection. Those of a former leader are left to its history, because each node numbers its own events.
     */
    void catchUp() {
        Step seam = Objects.requireNonNull(firstLive);
        for (Step step = waiting.poll(); step != null; step = waiting.poll()) {
            if (step.atNanos() >= seam.atNanos()) {
                if (step.state().journal().equals(aheadOfUpdates)) {
                    aheadOfUpdates = null;
                }
                joined.addLive(step);
            } else if (serverIdOf(step).equals(serverIdOf(seam))) {
                joined.addLive(new Step(seam.state(), step.changes(), seam.atNanos()));
            }
        }
    }

    private static String serverIdOf(Step step) {
        return step.state().facts().welcome().getServerId();
    }
}
