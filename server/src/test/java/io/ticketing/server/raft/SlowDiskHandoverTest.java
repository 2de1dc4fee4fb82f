package io.ticketing.server.raft;

import static io.ticketing.server.raft.FakePeerStatuses.follower;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.server.raft.RaftStatus.Follower;
import io.ticketing.server.raft.RaftStatus.Role;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SlowDiskHandoverTest {
    private static final long SECOND = 1_000_000_000L;
    private static final RaftStatus LEADER = new RaftStatus(Role.LEADER, 1, 9, List.of(new Follower(1, 9, 0)));

    private final SlowDiskHandover handover = new SlowDiskHandover(600);

    private Optional<Integer> at(long second, boolean isSlow, long followersFlushNanos) {
        return handover.successor(
                LEADER,
                new DiskState(SECOND, isSlow, 0, Optional.empty()),
                FakePeerStatuses.of(follower(1, 1, followersFlushNanos)),
                second * SECOND);
    }

    @Test
    void aLeaderHandsOverOnceItsDiskHasBeenSlowForAWhileAndTriesAgainLater() {
        assertThat(at(0, false, 1_000)).isEmpty();
        assertThat(at(2, false, 1_000)).isEmpty();
        assertThat(at(3, true, 1_000)).contains(1);
        assertThat(at(12, true, 1_000)).isEmpty();
        assertThat(at(13, true, 1_000)).contains(1);
    }

    @Test
    void aFollowerThatOnlyNoticesFirstThatAllDisksHaveRecoveredGetsNoLeadership() {
        assertThat(at(0, true, 1_000)).isEmpty();
        assertThat(at(1, true, SECOND)).isEmpty();
        assertThat(at(9, true, 1_000)).isEmpty();
        assertThat(at(10, true, 1_000)).isEmpty();
    }

    @Test
    void aDiskIsSlowAfterSeveralSlowFlushesButNotAfterOne() {
        FlushTimes second = FlushTimes.NONE.begun(0).ended(SECOND).begun(2 * SECOND);

        assertThat(second.ended(2 * SECOND + 1_000).isSlow(3 * SECOND)).isFalse();
        assertThat(second.ended(3 * SECOND).isSlow(3 * SECOND)).isTrue();
    }
}
