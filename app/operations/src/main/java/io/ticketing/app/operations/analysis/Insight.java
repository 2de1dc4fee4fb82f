package io.ticketing.app.operations.analysis;

import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.locks.InsightLimits;
import io.ticketing.app.operations.analysis.locks.LockTracker;
import io.ticketing.app.operations.analysis.locks.Wait;
import io.ticketing.app.operations.analysis.nodes.NodeAbsences;
import io.ticketing.app.operations.analysis.statistics.pattern.PatternTracker;
import io.ticketing.app.operations.settings.names.DeclaredKeys;
import io.ticketing.app.operations.state.Changes;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.KeyMirror;
import io.ticketing.app.operations.state.Link;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.app.operations.state.RequestEntry;
import io.ticketing.app.operations.state.Tenure;
import io.ticketing.observer.ObservedWaiter;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.protocol.Key;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The stage of an {@link Analysis} that computes statistics and findings. They survive a restart or a change of leader,
 * and are reset only when another server is selected.
 *
 * <p>This class has no clock or thread of its own and is not thread-safe. Times are from the local monotonic clock.
 */
final class Insight {
    /**
     * A server always keeps more keys than this in its history. If it reports fewer keys in total, the history has
     * omitted none, and a mismatch only means that the total is newer than the list of keys.
     */
    private static final int ALWAYS_KEPT_KEYS = 1_000;

    private final InsightLimits limits;
    private final NodeAbsences absences;
    private InsightStatistics statistics;
    private DeclaredKeys declared = DeclaredKeys.NONE;
    private ConsoleState state = ConsoleState.EMPTY;
    private boolean isLoadingHistory;
    private long begunNanos;
    private String serverId = "";
    private @Nullable Tenure term;
    private @Nullable Reported reported;

    /** The number of keys that had a holder according to the server's statistics. */
    private record Reported(long held, long atNanos) {}

    Insight(InsightLimits limits, NodeAbsences absences) {
        this.absences = absences;
        this.limits = limits;
        this.statistics = new InsightStatistics(limits, absences);
    }

    /**
     * Applies one update of the console's state, given as the new state and the changes to keys and events. Time
     * advances only through this method, {@link #diagnosis} and {@link #snapshot}.
     */
    void accept(ConsoleState next, Changes changes, long nowNanos) {
        if (changes.newServer() && changes.replaceAll()) {
            reset(nowNanos);
        }
        LockTracker tracker = statistics.tracker;
        boolean lackedHistory = lacksHistory(state);
        state = next;
        if (next.nodes().isCluster()) {
            noteLeader(nowNanos);
        } else {
            noteProcess(lackedHistory, nowNanos);
        }
        tracker.setForcedReleaseTest(this::isOwnForcedRelease);
        statistics.patterns.setOwnTokens(next.ourTokens());
        tracker.findOutages(next.nodes(), changes, nowNanos);
        tracker.accept(changes, nowNanos);
        noteTotals(nowNanos);
        // A recording begins with several updates at the same instant. The server was already connected before them, so
        // they must not count as a reconnect.
        if (nowNanos != begunNanos || next.link().isLive()) {
            tracker.setConnected(next.link().isLive(), nowNanos);
        }
        advance(nowNanos);
    }

    private void reset(long nowNanos) {
        statistics = new InsightStatistics(limits, absences);
        statistics.patterns.declare(declared);
        state = ConsoleState.EMPTY;
        begunNanos = nowNanos;
        serverId = "";
        term = null;
        reported = null;
    }

    private static boolean lacksHistory(ConsoleState state) {
        return !state.nodes().isCluster() && state.link() instanceof Link.Lost lost && lost.isHistoryGap();
    }

    private void noteLeader(long nowNanos) {
        state.tenure().ifPresent(next -> {
            Tenure before = term;
            term = next;
            if (before == null || !before.isSameTermAs(next)) {
                statistics.tracker.newLeader(
                        NodeState.nameOf(next.slot()), next, before == null || before.slot() != next.slot(), nowNanos);
            }
        });
    }

    private void noteProcess(boolean lackedHistory, long nowNanos) {
        Welcome welcome = state.facts().welcome();
        if (!serverId.isEmpty() && state.facts().isWelcomed() && !serverId.equals(welcome.getServerId())) {
            statistics.tracker.restarted(welcome.getKeepsLocks(), nowNanos);
        } else if (lackedHistory && state.link().isLive()) {
            statistics.tracker.skipUnobservedTime(false, nowNanos);
        }
        serverId = state.facts().isWelcomed() ? welcome.getServerId() : serverId;
    }

    private boolean isOwnForcedRelease(long fencingToken) {
        for (RequestEntry entry : state.requests()) {
            if (entry.forces(fencingToken)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Records the key counts that the server itself reports. If a server has very many keys, its history contains only
     * the contended keys and these counts.
     */
    private void noteTotals(long nowNanos) {
        if (reported != null) {
            statistics.activity.reportedHeld(reported.held(), reported.atNanos(), nowNanos);
        }
        boolean isHeard = state.link().isLive();
        NodeFigures figures = state.facts().figures();
        reported = isHeard ? new Reported((long) figures.getHeld() + figures.getExpired(), nowNanos) : null;
        KeyMirror keys = statistics.tracker.keys();
        int known = keys.all().size();
        boolean isPartial = isHeard
                && known == keys.contended().size()
                && state.facts().keysInAll() > Math.max(known, ALWAYS_KEPT_KEYS);
        statistics.tracker.setKeysLeftOut(isPartial ? state.facts().keysInAll() - known : 0);
        if (isPartial) {
            statistics.activity.partialAt(nowNanos);
        }
    }

    private void advance(long nowNanos) {
        statistics.tracker.endStaleEntries(nowNanos);
        statistics.engine.advance(state, isLoadingHistory, nowNanos);
    }

    /**
     * Sets what the table of names says about keys. {@link #snapshot} takes it from its query.
     */
    void declare(DeclaredKeys next) {
        if (!next.equals(declared)) {
            declared = next;
            statistics.patterns.declare(next);
        }
    }

    /**
     * Sets whether the server's history is being loaded, in which case problems of earlier times may still be detected.
     */
    void setLoadingHistory(boolean isLoading) {
        isLoadingHistory = isLoading;
    }

    /** Returns the waiters for this key in queue order, as far as they are known from events. */
    List<ObservedWaiter> queueOf(Key key) {
        return statistics.tracker.queues().of(new Subject.OfKey(key)).stream()
                .map(Wait::asObserved)
                .toList();
    }

    /**
     * Returns the findings, without the alarms of the user's thresholds. This is much cheaper than {@link #snapshot}.
     */
    Diagnosis diagnosis(long nowNanos) {
        advance(nowNanos);
        return statistics.engine.diagnosis();
    }

    /** Returns the patterns of the selected server. Another server gets a new instance. */
    PatternTracker patterns() {
        return statistics.patterns;
    }

    void discardCountsBefore(long nanos) {
        statistics.discardCountsBefore(nanos);
    }

    void makeChecksDue() {
        statistics.engine.makeDue();
    }

    /** Returns the findings and the current statistics that this query selects. */
    InsightSnapshot snapshot(InsightQuery query, long nowNanos) {
        declare(query.declared());
        advance(nowNanos);
        return statistics.snapshot(query, nowNanos);
    }
}
