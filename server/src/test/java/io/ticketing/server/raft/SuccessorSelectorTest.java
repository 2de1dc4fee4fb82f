package io.ticketing.server.raft;

import static io.ticketing.server.raft.FakePeerStatuses.empty;
import static io.ticketing.server.raft.FakePeerStatuses.follower;
import static io.ticketing.server.raft.FakePeerStatuses.leaderless;
import static io.ticketing.server.raft.FakePeerStatuses.leaderlessReport;
import static io.ticketing.server.raft.FakePeerStatuses.reporting;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.server.auth.MonitorPass;
import io.ticketing.server.raft.RaftStatus.Follower;
import io.ticketing.server.raft.RaftStatus.Role;
import io.ticketing.server.replica.GrantTimes;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SuccessorSelectorTest {
    private static final long SECOND = 1_000_000_000L;
    private static final RaftStatus LEADER =
            new RaftStatus(Role.LEADER, 1, 9, List.of(new Follower(1, 9, 0), new Follower(2, 8, 0)));

    private static Optional<Integer> after(FlushTimes times, long nowNanos, PeerStatus... others) {
        return SuccessorSelector.withFasterDisk(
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
        assertThat(startsElection(2, 7, 41, 3, FakePeerStatuses.of(leaderless(1, 7, 40))))
                .isTrue();
        assertThat(startsElection(1, 7, 40, 3, FakePeerStatuses.of(leaderless(2, 7, 41))))
                .isFalse();
    }

    @Test
    void withEqualLogsOnlyTheLowestSlotStartsTheElection() {
        assertThat(startsElection(1, 7, 40, 3, FakePeerStatuses.of(leaderless(2, 7, 40))))
                .isTrue();
        assertThat(startsElection(2, 7, 40, 3, FakePeerStatuses.of(leaderless(1, 7, 40))))
                .isFalse();
    }

    @Test
    void noElectionStartsBeforeAMajorityHasDetectedTheLeadersExit() {
        ClusterStatus oneOfThree = FakePeerStatuses.of(leaderless(2, 7, 40), follower(3, 7), follower(4, 7));
        ClusterStatus twoOfThree = FakePeerStatuses.of(leaderless(2, 7, 40), leaderless(3, 7, 40), follower(4, 7));

        assertThat(startsElection(1, 7, 40, 3, FakePeerStatuses.of(follower(2, 7))))
                .isFalse();
        assertThat(startsElection(1, 7, 40, 3, ClusterStatus.EMPTY)).isFalse();
        assertThat(startsElection(1, 7, 40, 5, oneOfThree)).isFalse();
        assertThat(startsElection(1, 7, 40, 5, twoOfThree)).isTrue();
    }

    @Test
    void theExitOfAnEarlierLeaderDoesNotCount() {
        assertThat(startsElection(1, 7, 40, 3, FakePeerStatuses.of(leaderless(2, 6, 39))))
                .isFalse();
    }

    @Test
    void aNodeThatMissedTheTermCountsForTheMajorityButIsNoRival() {
        ClusterStatus returned =
                FakePeerStatuses.of(reporting(0, Role.FOLLOWER, TermIndex.valueOf(6, 55), leaderlessReport(6, 7)));

        assertThat(startsElection(1, 7, 40, 3, returned)).isTrue();
    }

    @Test
    void aNodeThatHasVotedSinceItsReportDoesNotCountAgainstTheNewLeader() {
        ClusterStatus voter =
                FakePeerStatuses.of(reporting(2, Role.FOLLOWER, TermIndex.valueOf(6, 39), leaderlessReport(7, 6)));

        assertThat(startsElection(1, 7, 40, 3, voter)).isFalse();
    }

    @Test
    void aLongerLogOfAnEarlierTermIsNoRival() {
        PeerStatus voter = reporting(0, Role.FOLLOWER, TermIndex.valueOf(6, 55), leaderlessReport(7, 7));

        assertThat(startsElection(1, 7, 40, 3, FakePeerStatuses.of(voter))).isTrue();
    }

    @Test
    void aLeaderThatAnswersPreventsTheElectionEvenIfItStillReportsItsPredecessorsEnd() {
        PeerStatus leader = reporting(2, Role.LEADER, TermIndex.valueOf(7, 40), leaderlessReport(7, 7));

        assertThat(startsElection(0, 7, 40, 3, FakePeerStatuses.of(leader))).isFalse();
        assertThat(startsElection(0, 7, 40, 3, FakePeerStatuses.of(leaderless(1, 7, 40), leader)))
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource({"true, true", "false, false"})
    void aNodeThatStopsOrMayNotVoteIsNeitherSupporterNorRival(boolean isVoter, boolean isStopping) {
        NodeReport report = new NodeReport(7, isVoter, 0, GrantTimes.NONE, 7, isStopping, 0, 0, MonitorPass.NONE);
        PeerStatus unfit = reporting(0, Role.FOLLOWER, TermIndex.valueOf(7, 40), report);

        assertThat(startsElection(1, 7, 41, 3, FakePeerStatuses.of(unfit))).isFalse();
        assertThat(startsElection(1, 7, 40, 3, FakePeerStatuses.of(unfit, leaderless(2, 7, 40))))
                .isTrue();
    }

    private static boolean startsElection(int slot, long term, long lastIndex, int members, ClusterStatus others) {
        return SuccessorSelector.shouldStartEarlyElection(slot, TermIndex.valueOf(term, lastIndex), members, others);
    }

    @Test
    void noElectionStartsOnceAnotherNodeIsInALaterTerm() {
        ClusterStatus others = FakePeerStatuses.of(leaderless(2, 7, 40), leaderless(3, 7, 40), follower(4, 8));

        assertThat(startsElection(1, 7, 40, 5, others)).isFalse();
    }
}
