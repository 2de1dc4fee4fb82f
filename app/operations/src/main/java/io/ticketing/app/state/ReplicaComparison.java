package io.ticketing.app.state;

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
 * Holds a follower's keys against the leader's. The two pictures come over connections of their own and are never of one
 * instant. So a difference is only taken for one once the follower has applied all that the leader had applied when the
 * difference was seen, and has had time to show it. On the state thread only.
 */
final class ReplicaComparison {
    /** Deltas come every 40 ms and figures every 250 ms; twice that is time enough to be told. */
    static final long SETTLE_NANOS = 500_000_000L;

    private final KeyMirror leader;
    private final Map<Key, Long> here = new HashMap<>();
    private final Map<Key, Seen> differing = new TreeMap<>();
    private Optional<HostPort> node = Optional.empty();
    private boolean isRead;

    /**
     * A difference; where either side changes, it is another one.
     *
     * @param leaderIndex what the leader had applied soon after it was seen; -1 while that is not known
     * @param reachedNanos when the follower was found to have applied that; 0 before
     */
    private record Seen(long here, long leader, long leaderIndex, long reachedNanos) {
        Seen leaderAt(long index) {
            return leaderIndex < 0 ? new Seen(here, leader, index, 0) : this;
        }

        Seen followerAt(long index, long nowNanos) {
            boolean reached = leaderIndex >= 0 && reachedNanos == 0 && index >= leaderIndex;
            return reached ? new Seen(here, leader, leaderIndex, nowNanos) : this;
        }

        boolean isReal(long nowNanos) {
            return reachedNanos != 0 && nowNanos - reachedNanos >= SETTLE_NANOS;
        }
    }

    /** @param leader kept up to date by its owner, before this is told of the same step */
    ReplicaComparison(KeyMirror leader) {
        this.leader = leader;
    }

    /** Looks at this node from now on, or at none. */
    Optional<ReplicaState> choose(Optional<HostPort> chosen) {
        node = chosen;
        here.clear();
        differing.clear();
        isRead = false;
        return chosen.map(ReplicaState::unread);
    }

    /** After a signal of any node; the report stays as it was unless there is news. */
    Optional<ReplicaState> after(ConsoleState state, Action.Observed observed, Changes changes, long now) {
        Nodes nodes = state.nodes();
        Signal signal = observed.signal();
        if (node.isEmpty() || nodes.source().equals(node)) {
            return node.isEmpty() ? Optional.empty() : choose(node);
        }
        compareChanged(changes);
        if (node.get().equals(observed.node())) {
            take(signal, now);
        } else if (nodes.isSource(observed.node()) && signal instanceof Signal.Figures figures) {
            differing.replaceAll((_, seen) -> seen.leaderAt(figures.figures().getAppliedIndex()));
        }
        boolean news = signal instanceof Signal.Figures || signal instanceof Signal.Snapshot;
        return news && isRead && nodes.isRead() ? Optional.of(report(node.get(), now)) : state.replica();
    }

    private void compareChanged(Changes changes) {
        if (!isRead) {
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
            here.clear();
            isRead = true;
        }
        changes.keys().forEach(this::put);
        changes.gone().forEach(here::remove);
        compareChanged(changes);
        if (signal instanceof Signal.Figures(NodeFigures figures, long _)) {
            differing.replaceAll((_, seen) -> seen.followerAt(figures.getAppliedIndex(), now));
        }
    }

    private void put(ReportedKey state) {
        ObservedHolder holder = state.holder();
        if (holder == null) {
            here.remove(state.key());
        } else {
            here.put(state.key(), holder.fencingToken());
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
        Seen known = differing.get(key);
        if (mine == leaders) {
            differing.remove(key);
        } else if (known == null || known.here() != mine || known.leader() != leaders) {
            differing.put(key, new Seen(mine, leaders, -1, 0));
        }
    }

    private long tokenHere(Key key) {
        return here.getOrDefault(key, 0L);
    }

    private ReplicaState report(HostPort of, long now) {
        int real = (int)
                differing.values().stream().filter(seen -> seen.isReal(now)).count();
        int alike = here.size()
                - (int) differing.values().stream()
                        .filter(seen -> seen.here() != 0)
                        .count();
        List<ReplicaRow> rows = new ArrayList<>();
        addRows(rows, differing.keySet(), ReplicaRow.Difference.REAL, now);
        addRows(rows, differing.keySet(), ReplicaRow.Difference.LAG, now);
        addRows(rows, someAlike(), ReplicaRow.Difference.NONE, now);
        return new ReplicaState(
                of,
                true,
                here.size(),
                alike,
                differing.size() - real,
                real,
                List.copyOf(rows),
                alike + differing.size() - rows.size());
    }

    /** Of a large table a sample: to keep a million keys in order would hold up the store for seconds. */
    private List<Key> someAlike() {
        return here.keySet().stream()
                .filter(key -> !differing.containsKey(key))
                .limit(ReplicaState.SHOWN)
                .sorted()
                .toList();
    }

    private void addRows(List<ReplicaRow> rows, Collection<Key> keys, ReplicaRow.Difference kind, long now) {
        keys.stream()
                .filter(key -> difference(key, now) == kind)
                .limit(ReplicaState.SHOWN - rows.size())
                .forEach(key -> rows.add(new ReplicaRow(key, tokenHere(key), leader.token(key), kind)));
    }

    private ReplicaRow.Difference difference(Key key, long now) {
        Seen seen = differing.get(key);
        if (seen == null) {
            return ReplicaRow.Difference.NONE;
        }
        return seen.isReal(now) ? ReplicaRow.Difference.REAL : ReplicaRow.Difference.LAG;
    }
}
