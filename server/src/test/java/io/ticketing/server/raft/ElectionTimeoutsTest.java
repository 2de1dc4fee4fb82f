package io.ticketing.server.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.server.auth.MonitorPass;
import io.ticketing.server.config.ClusterTiming;
import io.ticketing.server.raft.ElectionTimeouts.Range;
import io.ticketing.server.raft.RaftStatus.Role;
import io.ticketing.server.replica.GrantTimes;
import java.util.Map;
import java.util.Set;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.Test;

class ElectionTimeoutsTest {
    private static final long MILLI = 1_000_000;
    private static final Range CONFIGURED = new Range(300, 600);
    private static final int NO_LEADER = -1;

    private final ElectionTimeouts timeouts = new ElectionTimeouts(new ClusterTiming(100, 300, 600));

    private static PeerStatus node(int slot, long flushNanos, long answerMillis, long silenceMillis) {
        NodeReport report = new NodeReport(
                1,
                true,
                flushNanos,
                GrantTimes.NONE,
                NodeReport.NO_TERM,
                false,
                silenceMillis * MILLI,
                0,
                MonitorPass.NONE);
        return new PeerStatus(
                slot,
                Role.FOLLOWER,
                TermIndex.valueOf(1, 1),
                Map.of(),
                true,
                Set.of(),
                report,
                false,
                answerMillis * MILLI);
    }

    private static PeerStatus flushing(int slot, long millis) {
        return node(slot, millis * MILLI, 0, 0);
    }

    private Range withOthers(int needed, int lastLeader, PeerStatus... others) {
        timeouts.measured(MILLI, FakePeerStatuses.of(others), needed, lastLeader);
        return timeouts.ofCandidate(1);
    }

    @Test
    void aHealthyClusterUsesTheConfiguredRangeAlsoInItsFirstElection() {
        timeouts.measured(20 * MILLI, FakePeerStatuses.of(node(1, 20 * MILLI, 50, 0)), 1, NO_LEADER);
        timeouts.voted(2);

        assertThat(timeouts.ofCandidate(2)).isEqualTo(CONFIGURED);
        assertThat(timeouts.ofFollower(2)).isEqualTo(CONFIGURED);
    }

    @Test
    void eachFailedElectionDoublesTheRangeUntilALeaderCommits() {
        timeouts.committed(7);
        timeouts.voted(2);
        timeouts.voted(2);
        assertThat(timeouts.ofCandidate(3)).isEqualTo(new Range(600, 1_200));

        timeouts.voted(3);
        timeouts.committed(7);
        assertThat(timeouts.ofCandidate(3)).isEqualTo(new Range(600, 1_200));
        assertThat(timeouts.ofCandidate(4)).isEqualTo(new Range(1_200, 2_400));

        timeouts.committed(8);
        assertThat(timeouts.ofCandidate(3)).isEqualTo(CONFIGURED);
    }

    @Test
    void termsThatANodeHasMissedAreNoFailedElections() {
        timeouts.voted(2);
        timeouts.committed(8);

        assertThat(timeouts.ofFollower(40)).isEqualTo(CONFIGURED);
    }

    @Test
    void theRangeHasACeilingUnlessItIsConfiguredToBeHigher() {
        ElectionTimeouts patient = new ElectionTimeouts(new ClusterTiming(100, 20_000, 21_000));
        for (int term = 1; term < 100; term++) {
            timeouts.voted(term);
            patient.voted(term);
        }

        assertThat(timeouts.ofCandidate(100)).isEqualTo(new Range(15_000, 30_000));
        assertThat(patient.ofCandidate(100)).isEqualTo(new Range(20_000, 21_000));
    }

    @Test
    void aFollowerThatHasSeenManyElectionsFailStillTriesAgainSoon() {
        for (int term = 1; term < 100; term++) {
            timeouts.voted(term);
        }
        assertThat(timeouts.ofFollower(100)).isEqualTo(new Range(1_200, 2_400));

        timeouts.expectSilence(2_000 * MILLI);
        assertThat(timeouts.ofFollower(100)).isEqualTo(new Range(3_000, 6_000));
    }

    @Test
    void slowFlushesLengthenElectionsAtOnceButNotTheWaitForALeader() {
        timeouts.measured(250 * MILLI, ClusterStatus.EMPTY, 1, NO_LEADER);
        assertThat(timeouts.ofCandidate(1)).isEqualTo(new Range(1_000, 2_000));
        assertThat(timeouts.ofFollower(1)).isEqualTo(CONFIGURED);

        timeouts.measured(MILLI, ClusterStatus.EMPTY, 1, NO_LEADER);
        assertThat(timeouts.ofCandidate(1)).isEqualTo(CONFIGURED);
    }

    @Test
    void aLeaderWaitsTwoFlushesForItsMajorityAndLongerWhileThatIsKnownToWrite() {
        timeouts.measured(1_000 * MILLI, ClusterStatus.EMPTY, 1, 0);
        assertThat(timeouts.ofLeader(1)).isEqualTo(new Range(300, 2_000));

        timeouts.awaitWrite(2_000 * MILLI);
        assertThat(timeouts.ofLeader(1)).isEqualTo(new Range(300, 5_000));

        timeouts.awaitWrite(60_000 * MILLI);
        assertThat(timeouts.ofLeader(1)).isEqualTo(new Range(300, 30_000));
    }

    @Test
    void aSlowNodeCountsOnlyIfTheMajorityNeedsIt() {
        assertThat(withOthers(1, 0, flushing(1, 500), flushing(2, 1))).isEqualTo(CONFIGURED);
        assertThat(withOthers(1, 0, flushing(1, 500))).isEqualTo(new Range(2_000, 4_000));
        assertThat(withOthers(2, 0, flushing(1, 500), flushing(2, 1), flushing(3, 900)))
                .isEqualTo(new Range(2_000, 4_000));
    }

    @Test
    void theLastLeaderIsNotCountedOnBecauseItMayBeGone() {
        assertThat(withOthers(1, 2, flushing(1, 500), flushing(2, 1))).isEqualTo(new Range(2_000, 4_000));
        assertThat(withOthers(1, 1, flushing(1, 500), flushing(2, 1))).isEqualTo(CONFIGURED);
    }

    @Test
    void aSlowNetworkLengthensElections() {
        assertThat(withOthers(1, 0, node(1, 0, 800, 0))).isEqualTo(new Range(1_200, 2_400));
    }

    @Test
    void aHungDiskAndOneOfAnOlderReleaseAreNotWaitedFor() {
        assertThat(withOthers(2, 0, flushing(1, 60_000), node(2, Long.MAX_VALUE, 0, 0)))
                .isEqualTo(CONFIGURED);
    }

    @Test
    void followersAndTheirLeaderWaitForASilenceThatTheFollowersExpect() {
        assertThat(withOthers(1, 0, node(1, 0, 0, 1_000))).isEqualTo(new Range(1_500, 3_000));
        assertThat(timeouts.ofLeader(1)).isEqualTo(new Range(300, 3_000));

        timeouts.expectSilence(1_000 * MILLI);
        assertThat(timeouts.ofFollower(1)).isEqualTo(new Range(1_500, 3_000));
    }
}
