package io.ticketing.server.raft;

import static io.ticketing.server.raft.Surveys.follower;
import static io.ticketing.server.raft.Surveys.leader;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class RemovalTest {
    @Test
    void onlyALeaderThatIsNoOlderThanTheNodeTellsThatItWasTakenOut() {
        assertThat(Removal.of(3, 5, Surveys.of(leader(0, 5, 3)))).contains(Removal.TAKEN_OUT);
        assertThat(Removal.of(3, 6, Surveys.of(leader(0, 5, 3)))).isEmpty();
        assertThat(Removal.of(3, 5, Surveys.of(follower(0, 5)))).isEmpty();
        assertThat(Removal.of(2, 5, Surveys.of(leader(0, 5, 3)))).isEmpty();
    }

    @Test
    void aGenerationThatIsFoundedLaterEndsTheOneBeforeThoughItKnowsNothingOfIt() {
        long before = Generations.firstTermAfter(0, Duration.ofDays(1)) + 9;
        long later = Generations.firstTermAfter(0, Duration.ofDays(2));

        assertThat(Removal.of(1, before, Surveys.of(leader(0, later, 3)))).contains(Removal.GIVEN_UP);
    }
}
