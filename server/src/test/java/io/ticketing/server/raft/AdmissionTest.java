package io.ticketing.server.raft;

import static io.ticketing.server.raft.Surveys.LAST_INDEX;
import static io.ticketing.server.raft.Surveys.empty;
import static io.ticketing.server.raft.Surveys.follower;
import static io.ticketing.server.raft.Surveys.leader;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class AdmissionTest {
    private final Admission admission = new Admission(0, Set.of(0, 1, 2), true);

    @Test
    void aClusterIsFoundedOnlyWhenEveryOtherNodeWasSeenEmpty() {
        admission.heard(Surveys.of(empty(1)));
        assertThat(admission.mayVote(-1)).isFalse();
        admission.heard(Surveys.of(empty(2)));
        assertThat(admission.mayVote(-1)).isTrue();
    }

    @Test
    void aNodeThatWasToldToJoinFoundsNothing() {
        Admission joining = new Admission(0, Set.of(0, 1, 2), false);
        joining.heard(Surveys.of(empty(1), empty(2)));
        assertThat(joining.mayVote(-1)).isFalse();
    }

    @Test
    void aLeaderThatMayHaveBeenDeposedIsNotFollowed() {
        for (Survey survey : List.of(
                Surveys.of(leader(1, 5, 3)),
                Surveys.of(leader(1, 5, 3), empty(2)),
                Surveys.of(leader(1, 5, 3), follower(2, 6)),
                Surveys.of(leader(1, 5, 5), follower(2, 5)))) {
            admission.heard(survey);
            assertThat(admission.lowestTermToFollow()).isEqualTo(Admission.FOLLOWS_NOBODY);
            assertThat(admission.mayVote(LAST_INDEX)).isFalse();
        }
    }

    @Test
    void aNodeVotesWhenItHasAllThatAConfirmedLeaderHad() {
        admission.heard(Surveys.of(leader(1, 5, 3), follower(2, 5)));

        assertThat(admission.lowestTermToFollow()).isEqualTo(5);
        assertThat(admission.mayVote(LAST_INDEX - 1)).isFalse();
        assertThat(admission.mayVote(LAST_INDEX)).isTrue();
    }
}
