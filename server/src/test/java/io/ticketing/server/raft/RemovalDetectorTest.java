package io.ticketing.server.raft;

import static io.ticketing.server.raft.FakePeerStatuses.follower;
import static io.ticketing.server.raft.FakePeerStatuses.leader;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class RemovalDetectorTest {
    @Test
    void onlyALeaderOfTheSameOrALaterTermProvesARemoval() {
        assertThat(RemovalDetector.of(3, 5, FakePeerStatuses.of(leader(0, 5, 3))))
                .contains(RemovalDetector.REMOVED);
        assertThat(RemovalDetector.of(3, 6, FakePeerStatuses.of(leader(0, 5, 3))))
                .isEmpty();
        assertThat(RemovalDetector.of(3, 5, FakePeerStatuses.of(follower(0, 5))))
                .isEmpty();
        assertThat(RemovalDetector.of(2, 5, FakePeerStatuses.of(leader(0, 5, 3))))
                .isEmpty();
    }

    @Test
    void aLaterGenerationStopsNodesOfAnEarlierOneThatItDoesNotKnow() {
        long before = Generations.firstTermAfter(0, Duration.ofDays(1)) + 9;
        long later = Generations.firstTermAfter(0, Duration.ofDays(2));

        assertThat(RemovalDetector.of(1, before, FakePeerStatuses.of(leader(0, later, 3))))
                .contains(RemovalDetector.OLD_GENERATION);
    }
}
