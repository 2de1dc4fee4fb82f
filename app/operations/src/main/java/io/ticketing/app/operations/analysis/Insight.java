package io.ticketing.app.operations.analysis;

import io.ticketing.app.operations.analysis.account.Account;
import io.ticketing.app.operations.analysis.findings.checks.Checks;
import io.ticketing.app.operations.analysis.findings.engine.DiagnosisEngine;
import io.ticketing.app.operations.analysis.findings.engine.Handover;
import io.ticketing.app.operations.analysis.incidents.IncidentTracker;
import io.ticketing.app.operations.analysis.locks.InsightLimits;
import io.ticketing.app.operations.analysis.locks.LockTracker;
import io.ticketing.app.operations.analysis.nodes.NodeAbsences;
import io.ticketing.app.operations.state.Changes;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.KeyMirror;
import io.ticketing.app.operations.state.Link;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.app.operations.state.Tenure;
import io.ticketing.observer.proto.Welcome;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The stage of an {@link Analysis} that keeps the account of one server, and computes statistics and findings from it.
 * They survive a restart or a change of leader.
 *
 * <p>This class has no clock or thread of its own and is not thread-safe. Times are from the local monotonic clock.
 */
final class Insight {
    /**
     * A server always keeps more keys than this in its history. If it reports fewer keys in total, the history has
     * omitted none, and a mismatch only means that the total is newer than the list of keys.
     */
    private static final int ALWAYS_KEPT_KEYS = 1_000;

    final LockTracker tracker;
    final Account account;
    final DiagnosisEngine engine;
    final Handover handover;
    final DiagnosisChoice choice = new DiagnosisChoice();
    final Statistics statistics;
    final IncidentTracker incidents;

    private final long begunNanos;
    private ConsoleState state = ConsoleState.EMPTY;
    private String serverId = "";
    private @Nullable Tenure term;

    Insight(InsightLimits limits, NodeAbsences absences, BiConsumer<String, Throwable> onFailure, long begunNanos) {
        this.begunNanos = begunNanos;
        tracker = new LockTracker(limits);
        account = new Account(tracker, limits);
        statistics = new Statistics(account, limits, onFailure);
        engine = new DiagnosisEngine(account, new Checks(account, absences), onFailure);
        handover = new Handover(engine);
        incidents = new IncidentTracker(account, engine);
    }

    /**
     * Applies one update of the console's state.
     *
     * @param changes what the update has brought
     * @param due the changes to keys and events that have become due with it
     * @param isComplete whether the keys and the events are then known up to {@code nowNanos}
     */
    void accept(ConsoleState next, Changes changes, List<ObservedTime.Step> due, boolean isComplete, long nowNanos) {
        boolean lackedHistory =
                !state.nodes().isCluster() && state.link() instanceof Link.Lost lost && lost.isHistoryGap();
        state = next;
        if (next.nodes().isCluster()) {
            noteLeader(nowNanos);
        } else {
            noteProcess(lackedHistory, nowNanos);
        }
        tracker.setForcedReleaseTest(fencingToken -> state.hasForced(fencingToken));
        tracker.follow(next.journal());
        account.patterns().setOwnTokens(next.ourTokens());
        account.recall(next.journal(), nowNanos);
        tracker.findOutages(next.nodes(), changes, nowNanos);
        due.forEach(step -> tracker.accept(step.changes(), step.atNanos()));
        noteKeysLeftOut();
        // A recording begins with several updates at the same instant. The server was already connected before them, so
        // they must not count as a reconnect.
        if (nowNanos != begunNanos || next.link().isLive()) {
            tracker.setConnected(isComplete, nowNanos);
        }
    }

    private void noteLeader(long nowNanos) {
        state.tenure().ifPresent(next -> {
            Tenure before = term;
            term = next;
            if (before == null || !before.isSameTermAs(next)) {
                tracker.newLeader(
                        NodeState.nameOf(next.slot()), next, before == null || before.slot() != next.slot(), nowNanos);
            }
        });
    }

    private void noteProcess(boolean lackedHistory, long nowNanos) {
        Welcome welcome = state.facts().welcome();
        if (!serverId.isEmpty() && state.facts().isWelcomed() && !serverId.equals(welcome.getServerId())) {
            tracker.restarted(welcome.getKeepsLocks(), nowNanos);
        } else if (lackedHistory && state.link().isLive()) {
            tracker.skipUnobservedTime(false, nowNanos);
        }
        serverId = state.facts().isWelcomed() ? welcome.getServerId() : serverId;
    }

    /** If a server has very many keys, its history contains only the contended keys and the number of all. */
    private void noteKeysLeftOut() {
        KeyMirror keys = tracker.keys();
        int known = keys.all().size();
        boolean isPartial = state.link().isLive()
                && known == keys.contended().size()
                && state.facts().keysInAll() > Math.max(known, ALWAYS_KEPT_KEYS);
        tracker.setKeysLeftOut(isPartial ? state.facts().keysInAll() - known : 0);
    }

    /** Lets time pass, and runs the checks if they are due. */
    void advance(boolean isLoadingHistory, boolean ignoresBuiltIn, long nowNanos, long presentNanos) {
        tracker.endStaleEntries(nowNanos);
        engine.advance(state, isLoadingHistory, nowNanos, presentNanos);
        incidents.advance(state, ignoresBuiltIn, nowNanos);
    }
}
