package io.ticketing.app.operations.analysis.alarms;

import io.ticketing.app.operations.state.Changes;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.LeaderChange;
import io.ticketing.app.operations.state.WaitContinuity;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Tracks the latest state that thresholds are measured against: the keys that have waiters, and the unreachable nodes.
 */
final class ThresholdInputs {
    private final Predicate<Key> keyFilter;
    private final Map<Key, ReportedKey> contended = new HashMap<>();
    private final WaitContinuity waits = new WaitContinuity();
    private final UnreachableNodes unseen = new UnreachableNodes();
    private List<LeaderChange> leaderChanges = List.of();

    private boolean isLive;

    ThresholdInputs(Predicate<Key> keyFilter) {
        this.keyFilter = keyFilter;
    }

    /**
     * Applies an update of the console's state, and returns its changes with waiting times that continue across
     * restarts and failovers.
     */
    Changes apply(ConsoleState state, Changes step, long nowNanos) {
        isLive = state.link().isLive();
        unseen.accept(state.nodes(), nowNanos);
        Changes changes = waits.correct(state, step);
        if (changes.replaceAll()) {
            contended.clear();
        }
        changes.keys().forEach(this::put);
        changes.gone().forEach(contended::remove);
        return changes;
    }

    private void put(ReportedKey key) {
        if (key.waiters() > 0 && keyFilter.test(key.key())) {
            contended.put(key.key(), key);
        } else {
            contended.remove(key.key());
        }
    }

    Optional<ReportedKey> contended(Key key) {
        return Optional.ofNullable(contended.get(key));
    }

    /** Returns the times of the leader changes since the last call. */
    List<Long> newLeaderChanges(ConsoleState state) {
        List<LeaderChange> now = state.nodes().leadership().changes();
        if (now.equals(leaderChanges)) {
            return List.of();
        }
        List<LeaderChange> before = leaderChanges;
        leaderChanges = now;
        return now.stream()
                .takeWhile(change -> before.isEmpty() || !change.isSameAs(before.getFirst()))
                .filter(change -> !change.isFirst())
                .map(LeaderChange::atNanos)
                .toList();
    }

    /** Returns whether the state of the keys is up to date. */
    boolean isLive() {
        return isLive;
    }

    void forEachContended(Consumer<ReportedKey> visitor) {
        contended.values().forEach(visitor);
    }

    boolean mayWaitLonger(Key key) {
        return waits.mayWaitLonger(key);
    }

    UnreachableNodes unseen() {
        return unseen;
    }
}
