package io.ticketing.server.raft;

import static io.ticketing.server.raft.FakePeerStatuses.empty;
import static io.ticketing.server.raft.FakePeerStatuses.follower;
import static io.ticketing.server.raft.FakePeerStatuses.leaderless;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.server.raft.RaftStatus.Follower;
import io.ticketing.server.raft.RaftStatus.Role;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SuccessorSelectorTest {
    private static final long SECOND = 1_000_000_000L;
    private static final RaftStatus LEADER =
            new RaftStatus(Role.LEADER, 1, 9, List.of(new Follower(1, 9, 0), new Follower(2, 8, 0)));

    private static Optional<Integer> after(FlushTimes times, long nowNanos, PeerStatus... others) {
        return SuccessorSelector.ofSlow(
                LEADER,
                new DiskState(times.flushNanos(nowNanos), times.isSlow(nowNanos), 0, Optional.empty()),
                FakePeerStatuses.of(others),
                600);
    }

    @Test
    void aLeaderWhoseDiskHangsHandsOverToOneWhoseDiskIsFast() {
        assertThat(after(FlushTimes.NONE.begun(0), 3 * SECOND, follower(1, 1, SECOND), follower(2, 1, 1_000)))
                .contains(2);
    }

    @Test
    void leadershipStaysWhereNoVoterIsFaster() {
        assertThat(after(FlushTimes.NONE.begun(0), 3 * SECOND, follower(1, 1, 2 * SECOND), empty(2)))
                .isEmpty();
    }

    @Test
    void afterTheLeaderExitsTheFollowerWithTheLongestLogStartsTheElection() {
        assertThat(SuccessorSelector.shouldStartEarlyElection(2, 7, 41, 3, FakePeerStatuses.of(leaderless(1, 7, 40))))
                .isTrue();
        assertThat(SuccessorSelector.shouldStartEarlyElection(1, 7, 40, 3, FakePeerStatuses.of(leaderless(2, 7, 41))))
                .isFalse();
    }

    @Test
    void withEqualLogsOnlyTheLowestSlotStartsTheElection() {
        assertThat(SuccessorSelector.shouldStartEarlyElection(1, 7, 40, 3, FakePeerStatuses.of(leaderless(2, 7, 40))))
                .isTrue();
        assertThat(SuccessorSelector.shouldStartEarlyElection(2, 7, 40, 3, FakePeerStatuses.of(leaderless(1, 7, 40))))
                .isFalse();
    }

    @Test
    void noElectionStartsBeforeAMajorityHasDetectedTheLeadersExit() {
        ClusterStatus oneOfThree = FakePeerStatuses.of(leaderless(2, 7, 40), follower(3, 7), follower(4, 7));
        ClusterStatus twoOfThree = FakePeerStatuses.of(leaderless(2, 7, 40), leaderless(3, 7, 40), follower(4, 7));

        assertThat(SuccessorSelector.shouldStartEarlyElection(1, 7, 40, 3, FakePeerStatuses.of(follower(2, 7))))
                .isFalse();
        assertThat(SuccessorSelector.shouldStartEarlyElection(1, 7, 40, 3, ClusterStatus.EMPTY))
                .isFalse();
        assertThat(SuccessorSelector.shouldStartEarlyElection(1, 7, 40, 5, oneOfThree))
                .isFalse();
        assertThat(SuccessorSelector.shouldStartEarlyElection(1, 7, 40, 5, twoOfThree))
                .isTrue();
    }

    @Test
    void theExitOfAnEarlierLeaderDoesNotCount() {
        assertThat(SuccessorSelector.shouldStartEarlyElection(1, 7, 40, 3, FakePeerStatuses.of(leaderless(2, 6, 39))))
                .isFalse();
    }

    @Test
    void noElectionStartsOnceAnotherNodeIsInALaterTerm() {
        ClusterStatus others = FakePeerStatuses.of(leaderless(2, 7, 40), leaderless(3, 7, 40), follower(4, 8));

        assertThat(SuccessorSelector.shouldStartEarlyElection(1, 7, 40, 5, others))
                .isFalse();
    }

    @Test
    void leadershipMovesAfterSeveralSlowFlushesButNotAfterOne() {
        FlushTimes second = FlushTimes.NONE.begun(0).ended(SECOND).begun(2 * SECOND);

        assertThat(after(second.ended(2 * SECOND + 1_000), 3 * SECOND, follower(1, 1)))
                .isEmpty();
        assertThat(after(second.ended(3 * SECOND), 3 * SECOND, follower(1, 1))).contains(1);
    }
}
