package io.ticketing.app.insight;

import io.ticketing.app.diagnosis.Diagnosis;
import io.ticketing.app.insight.client.Subject;
import io.ticketing.app.insight.locks.Limits;
import io.ticketing.app.insight.locks.LockTracker;
import io.ticketing.app.insight.locks.Wait;
import io.ticketing.app.state.Changes;
import io.ticketing.app.state.ConsoleState;
import io.ticketing.app.state.KeyMirror;
import io.ticketing.app.state.Link;
import io.ticketing.app.state.RequestEntry;
import io.ticketing.observer.ObservedWaiter;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.protocol.Key;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Turns the steps of a store into statistics and findings. The live view, a server's history and a recording all go through this class,
 * and so give the same results. A restart or a change of leader erases nothing; only choosing another server does. It has no clock and no
 * thread, and all instants are of the local monotonic clock. One thread at a time.
 */
public final class Insight {
    /** The smallest history keeps more keys than this. Below it, a total that differs is only ahead of the keys. */
    private static final int ALWAYS_KEPT_KEYS = 1_000;

    private final Limits limits;
    private Statistics statistics;
    private List<String> prefixes = List.of();
    private ConsoleState state = ConsoleState.EMPTY;
    private boolean isLoadingHistory;
    private long begunNanos;
    private String serverId = "";
    private @Nullable Term term;
    private @Nullable Reported reported;

    private record Term(int slot, long number) {}

    /** How many keys had a holder, by the server's figures. */
    private record Reported(long held, long atNanos) {}

    /** Creates an insight that has seen nothing. */
    public Insight() {
        this(Limits.USUAL);
    }

    Insight(Limits limits) {
        this.limits = limits;
        this.statistics = new Statistics(limits);
    }

    /** Takes one step of a store: the state after it, and what it changed. Time passes only through this method and the two that read. */
    public void accept(ConsoleState next, Changes changes, long nowNanos) {
        if (changes.newServer() && changes.replaceAll()) {
            beginAnew(nowNanos);
        }
        LockTracker tracker = statistics.tracker;
        boolean lackedHistory = lacksHistory(state);
        state = next;
        if (next.nodes().isCluster()) {
            noteLeader(nowNanos);
        } else {
            noteProcess(lackedHistory, nowNanos);
        }
        tracker.knowForcedReleases(this::isOwnForcedRelease);
        tracker.accept(changes, nowNanos);
        noteTotals(nowNanos);
        // A recording begins with several steps at one instant. The server was heard before them, so they are no new
        // connection.
        if (nowNanos != begunNanos || next.link().isLive()) {
            tracker.link(next.link().isLive(), nowNanos);
        }
        pass(nowNanos);
    }

    private void beginAnew(long nowNanos) {
        statistics = new Statistics(limits);
        statistics.patterns.usePrefixes(prefixes);
        state = ConsoleState.EMPTY;
        begunNanos = nowNanos;
        serverId = "";
        term = null;
        reported = null;
    }

    private static boolean lacksHistory(ConsoleState state) {
        return !state.nodes().isCluster()
                && state.link() instanceof Link.Lost lost
                && lost.reason().equals(Link.NO_PAST);
    }

    private void noteLeader(long nowNanos) {
        state.nodes().leader().ifPresent(leader -> {
            Term before = term;
            term = new Term(leader.slot(), leader.term());
            if (!term.equals(before)) {
                long sinceNanos = Math.min(nowNanos, leader.claimedSinceNanos());
                statistics.tracker.newLeader(
                        leader.name(), sinceNanos, before == null || before.slot() != leader.slot(), nowNanos);
            }
        });
    }

    private void noteProcess(boolean lackedHistory, long nowNanos) {
        Welcome welcome = state.facts().welcome();
        if (!serverId.isEmpty() && state.facts().isWelcomed() && !serverId.equals(welcome.getServerId())) {
            statistics.tracker.restarted(welcome.getKeepsLocks(), nowNanos);
        } else if (lackedHistory && state.link().isLive()) {
            statistics.tracker.skipUnheardTime(false, nowNanos);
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

    /** The history of a large table has only the contended keys, and the server's totals. */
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
        statistics.tracker.leaveOutKeys(isPartial ? state.facts().keysInAll() - known : 0);
        if (isPartial) {
            statistics.activity.partialAt(nowNanos);
        }
    }

    private void pass(long nowNanos) {
        statistics.tracker.tidy(nowNanos);
        statistics.diagnostician.pass(state, isLoadingHistory, nowNanos);
    }

    /** Takes the prefixes of the table of names. A snapshot takes them from its query. */
    public void usePrefixes(List<String> next) {
        if (!next.equals(prefixes)) {
            prefixes = next;
            statistics.patterns.usePrefixes(next);
        }
    }

    /** Says whether the server's history is being read, so that findings of earlier times are still to come. */
    void setLoadingHistory(boolean isLoading) {
        isLoadingHistory = isLoading;
    }

    /** Returns who waits for this key, in order, as far as events have told. */
    public List<ObservedWaiter> queueOf(Key key) {
        return statistics.tracker.queues().of(new Subject.OfKey(key)).stream()
                .map(Wait::asObserved)
                .toList();
    }

    /** Returns the findings at this instant, without the user's thresholds. This costs far less than a snapshot. */
    public Diagnosis diagnosis(long nowNanos) {
        pass(nowNanos);
        return statistics.diagnostician.diagnosis();
    }

    /** Returns all that can be said at this instant. */
    public InsightSnapshot snapshot(InsightQuery query, long nowNanos) {
        usePrefixes(query.prefixes());
        pass(nowNanos);
        return statistics.snapshot(query, nowNanos);
    }
}
