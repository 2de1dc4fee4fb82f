package io.ticketing.app.operations.state;

import static io.ticketing.app.operations.state.ClusterObservations.cluster;
import static io.ticketing.app.operations.state.ClusterObservations.connected;
import static io.ticketing.app.operations.state.ClusterObservations.follows;
import static io.ticketing.app.operations.state.ClusterObservations.leads;
import static io.ticketing.app.operations.state.ClusterObservations.lost;
import static io.ticketing.app.operations.state.ClusterObservations.observer;
import static io.ticketing.app.operations.state.ClusterObservations.statisticsSignal;
import static io.ticketing.app.operations.testing.Observed.SECOND;
import static io.ticketing.app.operations.testing.Observed.held;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.ticketing.app.operations.state.ReplicaRow.Difference;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.Role;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.assertj.core.groups.Tuple;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ReplicaComparisonTest {
    private long now = 100 * SECOND;
    private final Reducer reducer = new Reducer(() -> now);
    private ConsoleState state = ConsoleState.EMPTY;

    @BeforeEach
    void lookAtTheReplicaOfN1() {
        reduce(new Action.TargetChosen(cluster(), false));
        for (int slot = 0; slot < 3; slot++) {
            observe(slot, connected(slot));
        }
        figures(10, 10);
        observe(0, snapshot(key("a", 1), key("b", 2)));
        reduce(new Action.ReplicaChosen(Optional.of(observer(1))));
    }

    @Test
    void untilItsKeysAreReadNothingIsCompared() {
        figures(10, 10);
        assertThat(replica().isRead()).isFalse();
        assertThat(replica().rows()).isEmpty();
    }

    @Test
    void theSameKeysWithTheSameTokensAreAlike() {
        observe(1, snapshot(key("a", 1), key("b", 2)));
        assertThat(replica().matching()).isEqualTo(2);
        assertThat(replica().rows()).extracting(ReplicaRow::difference).containsOnly(Difference.NONE);
    }

    @Test
    void aDifferenceWhileTheFollowerIsBehindIsLag() {
        observe(1, snapshot(key("a", 1)));
        figures(12, 11);
        now += 10 * SECOND;
        figures(12, 11);
        assertThat(replica().lagging()).isEqualTo(1);
        assertThat(replica().differing()).isZero();
    }

    @Test
    void aDifferenceThatStaysOnceTheFollowerHasAppliedAllIsReal() {
        observe(1, snapshot(key("a", 1), key("b", 7), key("c", 3)));
        figures(12, 12);
        assertThat(replica().differing()).as("it has had no time to show it").isZero();
        now += ReplicaComparison.SETTLE_NANOS;
        figures(12, 12);
        assertThat(replica().differing()).isEqualTo(2);
        assertThat(rows())
                .containsExactly(
                        tuple("b", 7L, 2L, Difference.REAL),
                        tuple("c", 3L, 0L, Difference.REAL),
                        tuple("a", 1L, 1L, Difference.NONE));
    }

    @Test
    void aKeyThatIsMissingAtTheFollowerIsShownToo() {
        observe(1, snapshot(key("a", 1)));
        settle();
        assertThat(rows()).startsWith(tuple("b", 0L, 2L, Difference.REAL));
        assertThat(replica().keys()).isEqualTo(1);
    }

    @Test
    void aDifferenceDisappearsWhenTheFollowerCatchesUp() {
        observe(1, snapshot(key("a", 1)));
        observe(1, new Signal.Delta(List.of(key("b", 2)), List.of(), 2, 1, now));
        settle();
        assertThat(replica().differing()).isZero();
        assertThat(replica().matching()).isEqualTo(2);
    }

    @Test
    void aBusyKeyThatDiffersInEveryReportIsOnlyLag() {
        observe(1, snapshot(key("a", 1), key("b", 2)));
        for (int token = 10; token < 40; token++) {
            observe(0, new Signal.Delta(List.of(key("b", token)), List.of(), 2, 1, now));
            now += SECOND / 4;
            figures(token, token);
        }
        assertThat(replica().lagging()).isEqualTo(1);
        assertThat(replica().differing()).isZero();
    }

    @Test
    void aKeyWithoutAHolderIsNotCompared() {
        observe(
                0,
                new Signal.Delta(
                        List.of(Observations.state(Key.of("reserved"), null, List.of())), List.of(), 3, 1, now));
        observe(1, snapshot(key("a", 1), key("b", 2)));
        settle();
        assertThat(replica().rows()).hasSize(2);
    }

    @Test
    void theKeysOfANodeThatBecomesTheLeaderAreListedButNotCompared() {
        observe(1, snapshot(key("a", 1)));
        observe(0, lost(0, now));
        observe(1, statisticsSignal(leads(1, 6, 12), now));
        observe(1, snapshot(key("a", 1), key("c", 3)));

        assertThat(replica().isCompared()).isFalse();
        assertThat(rows()).containsExactly(uncompared("a", 1), uncompared("c", 3));
    }

    @Test
    void aFormerLeadersKeysNeedNoNewSnapshotAndFollowItsChanges() {
        stepDown(0);
        reduce(new Action.ReplicaChosen(Optional.of(observer(0))));
        assertThat(rows()).containsExactly(uncompared("a", 1), uncompared("b", 2));

        observe(0, new Signal.Delta(List.of(), List.of(Key.of("b")), 1, 1, now));
        stepDown(0);

        assertThat(rows()).containsExactly(uncompared("a", 1));
    }

    @Test
    void nothingIsComparedWithAFormerLeaderOrUntilTheNextLeadersKeysAreRead() {
        observe(1, snapshot(key("a", 1)));
        settle();
        assertThat(replica().differing()).isEqualTo(1);

        stepDown(0);
        assertThat(replica().isCompared()).isFalse();
        assertThat(rows()).containsExactly(uncompared("a", 1));

        observe(2, statisticsSignal(leads(2, 6, 12), now));
        assertThat(replica().isCompared()).isFalse();

        observe(2, snapshot(key("a", 1), key("c", 3)));
        assertThat(rows()).containsExactly(tuple("c", 0L, 3L, Difference.LAG), tuple("a", 1L, 1L, Difference.NONE));
    }

    @Test
    void theKeysAreListedThoughNoLeaderWasEverSeen() {
        reduce(new Action.TargetChosen(cluster(), false));
        observe(1, connected(1));
        stepDown(1);
        reduce(new Action.ReplicaChosen(Optional.of(observer(1))));
        observe(1, snapshot(key("a", 1)));

        assertThat(rows()).containsExactly(uncompared("a", 1));
    }

    @Test
    void theLastKeysOfALostNodeAreNotComparedUntilTheyAreReadAgain() {
        observe(1, snapshot(key("a", 1)));
        observe(1, lost(1, now));
        observe(1, connected(1));
        settle();
        assertThat(replica().isCurrent()).isFalse();
        assertThat(rows()).containsExactly(uncompared("a", 1));

        observe(1, snapshot(key("a", 1), key("b", 2)));
        assertThat(replica().matching()).isEqualTo(2);
    }

    @Test
    void aReportOfManyKeysHasBoundedRows() {
        List<ReportedKey> many = new ArrayList<>();
        for (int i = 0; i < 3 * ReplicaState.MAX_ROWS; i++) {
            many.add(key("k" + i, i + 1));
        }
        observe(1, snapshot(many.toArray(ReportedKey[]::new)));
        assertThat(replica().rows()).hasSize(ReplicaState.MAX_ROWS);
        assertThat(replica().leftOut()).isEqualTo(2 * ReplicaState.MAX_ROWS + 2);
        assertThat(replica().keys()).isEqualTo(3 * ReplicaState.MAX_ROWS);
    }

    @Test
    void noReportFollowsAfterTheComparisonEnds() {
        observe(1, snapshot(key("a", 1)));
        reduce(new Action.ReplicaChosen(Optional.empty()));
        observe(1, snapshot(key("a", 1)));
        assertThat(state.replica()).isEmpty();
    }

    private void settle() {
        figures(12, 12);
        now += ReplicaComparison.SETTLE_NANOS;
        figures(12, 12);
    }

    private List<Tuple> rows() {
        return replica().rows().stream()
                .map(row -> tuple(row.key().text(), row.here(), row.leader(), row.difference()))
                .toList();
    }

    private void stepDown(int slot) {
        observe(slot, statisticsSignal(ClusterObservations.figures(Role.ROLE_CANDIDATE, -1, 5, 10), now));
    }

    private ReplicaState replica() {
        return state.replica().orElseThrow();
    }

    private static Tuple uncompared(String key, long token) {
        return tuple(key, token, 0L, Difference.UNKNOWN);
    }

    private static ReportedKey key(String name, long token) {
        return held(name, token, 200 * SECOND);
    }

    private void figures(long leaderIndex, long followerIndex) {
        observe(0, statisticsSignal(leads(0, 5, leaderIndex), now));
        observe(1, statisticsSignal(follows(0, 5, followerIndex), now));
    }

    private Signal snapshot(ReportedKey... keys) {
        return new Signal.Snapshot(List.of(keys), keys.length, now);
    }

    private void observe(int slot, Signal signal) {
        reduce(new Action.Observed(cluster(), observer(slot), signal));
    }

    private void reduce(Action action) {
        state = reducer.reduce(state, action).state();
    }
}
