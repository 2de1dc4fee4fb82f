package io.ticketing.server.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.server.config.ClusterTiming;
import org.junit.jupiter.api.Test;

class RunningElectionTest {
    private static final long SECOND = 1_000_000_000L;

    private final ElectionTimeouts timeouts = new ElectionTimeouts(new ClusterTiming(100, 300, 600));
    private final RunningElection election = new RunningElection(timeouts);

    RunningElectionTest() {
        timeouts.measured(SECOND, ClusterStatus.EMPTY, 1, -1);
    }

    @Test
    void aVoterGivesTheCandidateFourFlushes() {
        assertThat(election.mayAsk(0)).isTrue();
        election.voted(2, false, 0);

        assertThat(election.mayAsk(3 * SECOND)).isFalse();
        assertThat(election.mayGrant(false, 3 * SECOND)).isFalse();
        assertThat(election.mayAsk(4 * SECOND)).isTrue();
        assertThat(election.mayGrant(false, 4 * SECOND)).isTrue();
    }

    @Test
    void aLeaderOfTheTermEndsTheWaitButOneOfAnEarlierTermDoesNot() {
        election.voted(2, false, 0);

        election.ended(1);
        assertThat(election.mayAsk(SECOND)).isFalse();
        election.ended(2);
        assertThat(election.mayAsk(SECOND)).isTrue();
    }

    @Test
    void aNodeThatOnlyLearnsOfALaterTermWaitsOnceForItsElection() {
        election.learnedOf(2, 0);
        election.learnedOf(2, 3 * SECOND);

        assertThat(election.mayAsk(3 * SECOND)).isFalse();
        assertThat(election.mayGrant(false, 3 * SECOND)).isFalse();
        assertThat(election.mayAsk(4 * SECOND)).isTrue();
    }

    @Test
    void lateNewsOfAnElectionThatIsOverOrSupersededChangesNothing() {
        election.ended(2);
        election.learnedOf(2, 0);
        election.voted(2, false, 0);
        assertThat(election.mayAsk(SECOND)).isTrue();

        election.voted(3, false, SECOND);
        election.voted(2, true, SECOND);
        assertThat(election.mayAsk(2 * SECOND)).isFalse();
    }

    @Test
    void aCandidateProtectsItsElectionOnlyUntilThatHasFailed() {
        election.voted(2, true, 0);

        assertThat(election.mayGrant(true, SECOND)).isFalse();
        assertThat(election.mayGrant(false, SECOND)).isTrue();
        assertThat(election.mayAsk(SECOND)).isTrue();
        assertThat(election.mayGrant(true, SECOND)).isTrue();
    }
}
