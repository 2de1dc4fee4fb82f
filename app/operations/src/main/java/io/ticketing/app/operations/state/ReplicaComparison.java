package io.ticketing.app.operations.state;

import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Keeps the keys of the chosen node, whatever its role, and compares them with the leader's while another node leads.
 * The two copies arrive over separate connections, so they never show the same instant. A difference therefore counts as
 * real only after the follower has applied everything that the leader had applied when the difference appeared, and has
 * had time to report it. Use this class only on the state thread.
 */
final class ReplicaComparison {
    /**
     * How long the follower gets to report its changes. Deltas arrive every 40 ms and statistics every 250 ms, so twice
     * the longer interval is enough.
     */
    static final long SETTLE_NANOS = 500_000_000L;

    private final KeyMirror leader;
    private final Map<Key, ObservedHolder> here = new HashMap<>();
    private final Map<Key, TokenMismatch> differing = new TreeMap<>();
    private Optional<HostPort> node = Optional.empty();
    private boolean isRead;
    /** Whether the node's connection has lasted since its keys were read. */
    private boolean isCurrent;

    private boolean isCompared;

    /**
     * A difference between the follower's and the leader's fencing token for a key. If either token changes, it counts
     * as a new difference.
     *
     * @param here the follower's token
     * @param leaderIndex the leader's applied index soon after the difference appeared, or -1 until that is known
     * @param reachedNanos when the follower was found to have applied that index, or 0 until then
     */
    private record TokenMismatch(long here, long leader, long leaderIndex, long reachedNanos) {
        TokenMismatch leaderAt(long index) {
            return leaderIndex < 0 ? new TokenMismatch(here, leader, index, 0) : this;
        }

        TokenMismatch followerAt(long index, long nowNanos) {
            boolean reached = leaderIndex >= 0 && reachedNanos == 0 && index >= leaderIndex;
            return reached ? new TokenMismatch(here, leader, leaderIndex, nowNanos) : this;
        }

        boolean isReal(long nowNanos) {
            return reachedNanos != 0 && nowNanos - reachedNanos >= SETTLE_NANOS;
        }
    }

    /**
     * Creates a comparison.
     *
     * @param leader the leader's keys; the caller must apply each change to them before passing the change to
     *     {@link #after}
     */
    ReplicaComparison(KeyMirror leader) {
        this.leader = leader;
    }

    /** Forgets the chosen node. */
    Optional<ReplicaState> clear() {
        node = Optional.empty();
        here.clear();
        differing.clear();
        isRead = false;
        isCurrent = false;
        isCompared = false;
        return Optional.empty();
    }

    /** Starts to follow the keys of this node. */
    ReplicaState choose(HostPort chosen, Nodes nodes, long now) {
        clear();
        node = Optional.of(chosen);
        if (!nodes.isSource(chosen) || !nodes.isRead()) {
            return ReplicaState.unread(chosen);
        }
        // The leader, or a former one without a successor, has sent its snapshot already and sends only changes now.
        replaceKeys(leader.all().values());
        return report(chosen, now);
    }

    /**
     * Processes a signal from any node. Returns a new result if the message contains statistics or a snapshot, or begins
     * or ends the comparison, and otherwise the previous result.
     */
    Optional<ReplicaState> after(ConsoleState state, Action.Observed observed, Changes changes, long now) {
        if (node.isEmpty()) {
            return Optional.empty();
        }
        Nodes nodes = state.nodes();
        Signal signal = observed.signal();
        compareChanged(changes);
        if (node.get().equals(observed.node())) {
            take(signal, now);
        } else if (nodes.isSource(observed.node()) && signal instanceof Signal.Figures figures) {
            differing.replaceAll(
                    (_, mismatch) -> mismatch.leaderAt(figures.figures().getAppliedIndex()));
        }
        boolean news =
                signal instanceof Signal.Figures || signal instanceof Signal.Snapshot || signal instanceof Signal.Lost;
        if (isCompared != (isCurrent && nodes.link().isLive() && !nodes.isSource(node.get()))) {
            switchComparison();
            news = true;
        }
        return news && isRead ? Optional.of(report(node.get(), now)) : state.replica();
    }

    private void switchComparison() {
        isCompared = !isCompared;
        differing.clear();
        if (isCompared) {
            compareAll();
        }
    }

    private void compareChanged(Changes changes) {
        if (!isCompared) {
            return;
        }
        if (changes.replaceAll()) {
            compareAll();
        } else {
            changes.keys().forEach(state -> compare(state.key()));
            changes.gone().forEach(this::compare);
        }
    }

    private void take(Signal signal, long now) {
        Changes changes = Changes.of(signal);
        if (changes.replaceAll()) {
            replaceKeys(changes.keys());
        } else {
            changes.keys().forEach(this::put);
            changes.gone().forEach(here::remove);
        }
        if (signal instanceof Signal.Lost) {
            isCurrent = false;
        }
        compareChanged(changes);
        if (signal instanceof Signal.Figures(NodeFigures figures, long _)) {
            differing.replaceAll((_, mismatch) -> mismatch.followerAt(figures.getAppliedIndex(), now));
        }
    }

    private void replaceKeys(Collection<ReportedKey> keys) {
        here.clear();
        keys.forEach(this::put);
        isRead = true;
        isCurrent = true;
    }

    private void put(ReportedKey state) {
        ObservedHolder holder = state.holder();
        if (holder == null) {
            here.remove(state.key());
        } else {
            here.put(state.key(), holder);
        }
    }

    private void compareAll() {
        List.copyOf(differing.keySet()).forEach(this::compare);
        here.keySet().forEach(this::compare);
        leader.all().values().stream()
                .map(ReportedKey::key)
                .filter(key -> !here.containsKey(key))
                .forEach(this::compare);
    }

    private void compare(Key key) {
        long mine = tokenHere(key);
        long leaders = leader.token(key);
        TokenMismatch known = differing.get(key);
        if (mine == leaders) {
            differing.remove(key);
        } else if (known == null || known.here() != mine || known.leader() != leaders) {
            differing.put(key, new TokenMismatch(mine, leaders, -1, 0));
        }
    }

    private long tokenHere(Key key) {
        ObservedHolder holder = here.get(key);
        return holder == null ? 0 : holder.fencingToken();
    }

    private ReplicaState report(HostPort of, long now) {
        return isCompared ? comparison(of, now) : list(of);
    }

    private ReplicaState list(HostPort of) {
        List<ReplicaRow> rows = sampleOfOtherKeys().stream()
                .map(key -> new ReplicaRow(key, here.get(key), 0, ReplicaRow.Difference.UNKNOWN))
                .toList();
        return new ReplicaState(of, true, isCurrent, false, here.size(), 0, 0, 0, rows, here.size() - rows.size());
    }

    private ReplicaState comparison(HostPort of, long now) {
        int real = (int) differing.values().stream()
                .filter(mismatch -> mismatch.isReal(now))
                .count();
        int alike = here.size()
                - (int) differing.values().stream()
                        .filter(seen -> seen.here() != 0)
                        .count();
        List<ReplicaRow> rows = new ArrayList<>();
        addRows(rows, differing.keySet(), ReplicaRow.Difference.REAL, now);
        addRows(rows, differing.keySet(), ReplicaRow.Difference.LAG, now);
        addRows(rows, sampleOfOtherKeys(), ReplicaRow.Difference.NONE, now);
        return new ReplicaState(
                of,
                true,
                isCurrent,
                true,
                here.size(),
                alike,
                differing.size() - real,
                real,
                List.copyOf(rows),
                alike + differing.size() - rows.size());
    }

    /**
     * Returns a sorted sample of the keys that are not known to differ. Sorting a million keys would
     * block all state updates for seconds.
     */
    private List<Key> sampleOfOtherKeys() {
        return here.keySet().stream()
                .filter(key -> !differing.containsKey(key))
                .limit(ReplicaState.MAX_ROWS)
                .sorted()
                .toList();
    }

    private void addRows(List<ReplicaRow> rows, Collection<Key> keys, ReplicaRow.Difference kind, long now) {
        keys.stream()
                .filter(key -> difference(key, now) == kind)
                .limit(ReplicaState.MAX_ROWS - rows.size())
                .forEach(key -> rows.add(new ReplicaRow(key, here.get(key), leader.token(key), kind)));
    }

    private ReplicaRow.Difference difference(Key key, long now) {
        TokenMismatch mismatch = differing.get(key);
        if (mismatch == null) {
            return ReplicaRow.Difference.NONE;
        }
        return mismatch.isReal(now) ? ReplicaRow.Difference.REAL : ReplicaRow.Difference.LAG;
    }
}
