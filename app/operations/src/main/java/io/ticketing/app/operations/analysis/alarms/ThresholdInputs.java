package io.ticketing.app.operations.analysis.alarms;

import io.ticketing.app.operations.analysis.nodes.NodeAbsences;
import io.ticketing.app.operations.state.Changes;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.LeaderChange;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.app.operations.state.ResumedWaits;
import io.ticketing.observer.ReportedEvent;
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
    private final ResumedWaits resumed = new ResumedWaits();
    private final NodeAbsences absences;
    private List<LeaderChange> leaderChanges = List.of();

    private ConsoleState state = ConsoleState.EMPTY;

    ThresholdInputs(Predicate<Key> keyFilter, NodeAbsences absences) {
        this.absences = absences;
        this.keyFilter = keyFilter;
    }

    void apply(ConsoleState next, Changes changes) {
        state = next;
        resumed.accept(changes.newServer(), changes.missedEvents(), changes.resumed(), changes.events());
        if (changes.replaceAll()) {
            contended.clear();
        }
        changes.keys().forEach(this::put);
        changes.gone().forEach(contended::remove);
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
    List<Long> newLeaderChanges() {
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
        return state.link().isLive();
    }

    void forEachContended(Consumer<ReportedKey> visitor) {
        contended.values().forEach(visitor);
    }

    long waitedNanos(ReportedEvent event) {
        return resumed.waitedNanos(event);
    }

    boolean mayWaitLonger(Key key) {
        return contended(key).filter(state.undated()::includes).isPresent();
    }

    /** Returns since when each unreachable node has been absent. */
    Map<AlarmSubject, Long> absentNodes() {
        Map<AlarmSubject, Long> absent = new HashMap<>();
        state.nodes().all().forEach(node -> absences.absentSince(node)
                .ifPresent(nanos -> absent.put(subjectOf(node), nanos)));
        return absent;
    }

    boolean isHeardByPeers(AlarmSubject subject) {
        return state.nodes().all().stream()
                .anyMatch(node -> subjectOf(node).equals(subject) && absences.isHeardByPeers(node));
    }

    private static AlarmSubject subjectOf(NodeState node) {
        return new AlarmSubject.OfNode(node.endpoint().client());
    }
}
