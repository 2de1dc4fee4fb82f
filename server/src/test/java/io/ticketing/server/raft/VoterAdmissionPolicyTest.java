package io.ticketing.server.raft;

import static io.ticketing.server.raft.FakePeerStatuses.LAST_INDEX;
import static io.ticketing.server.raft.FakePeerStatuses.empty;
import static io.ticketing.server.raft.FakePeerStatuses.follower;
import static io.ticketing.server.raft.FakePeerStatuses.leader;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class VoterAdmissionPolicyTest {
    private final VoterAdmissionPolicy admission = new VoterAdmissionPolicy(0, Set.of(0, 1, 2), true);

    @Test
    void aClusterIsFoundedOnlyWhenEveryOtherNodeWasSeenEmpty() {
        admission.update(FakePeerStatuses.of(empty(1)));
        assertThat(admission.mayVote(-1)).isFalse();
        admission.update(FakePeerStatuses.of(empty(2)));
        assertThat(admission.mayVote(-1)).isTrue();
    }

    @Test
    void anOutdatedNodeConfirmsNoLeader() {
        admission.update(FakePeerStatuses.of(leader(1, 5, 3), FakePeerStatuses.outdated(follower(2, 5))));

        assertThat(admission.lowestTermToFollow()).isEqualTo(VoterAdmissionPolicy.FOLLOWS_NOBODY);
        assertThat(admission.mayVote(LAST_INDEX)).isFalse();
        assertThat(admission.waitReason()).contains("slots [2] run version 0.5.0 or earlier");

        admission.update(FakePeerStatuses.of(leader(1, 5, 3), follower(2, 5)));
        assertThat(admission.mayVote(LAST_INDEX)).isTrue();
    }

    @Test
    void aJoiningNodeDoesNotBootstrapACluster() {
        VoterAdmissionPolicy joining = new VoterAdmissionPolicy(0, Set.of(0, 1, 2), false);
        joining.update(FakePeerStatuses.of(empty(1), empty(2)));
        assertThat(joining.mayVote(-1)).isFalse();
    }

    @Test
    void aLeaderThatMayHaveBeenDeposedIsNotFollowed() {
        for (ClusterStatus status : List.of(
                FakePeerStatuses.of(leader(1, 5, 3)),
                FakePeerStatuses.of(leader(1, 5, 3), empty(2)),
                FakePeerStatuses.of(leader(1, 5, 3), follower(2, 6)),
                FakePeerStatuses.of(leader(1, 5, 5), follower(2, 5)))) {
            admission.update(status);
            assertThat(admission.lowestTermToFollow()).isEqualTo(VoterAdmissionPolicy.FOLLOWS_NOBODY);
            assertThat(admission.mayVote(LAST_INDEX)).isFalse();
        }
    }

    @Test
    void aNodeVotesWhenItHasAllThatAConfirmedLeaderHad() {
        admission.update(FakePeerStatuses.of(leader(1, 5, 3), follower(2, 5)));

        assertThat(admission.lowestTermToFollow()).isEqualTo(5);
        assertThat(admission.mayVote(LAST_INDEX - 1)).isFalse();
        assertThat(admission.mayVote(LAST_INDEX)).isTrue();
    }
}
