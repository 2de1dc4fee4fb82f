package io.ticketing.server.raft;

import static io.ticketing.server.raft.FakePeerStatuses.follower;
import static io.ticketing.server.raft.FakePeerStatuses.older;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class FormatUpgradeTest {
    private static boolean mayUpgrade(PeerStatus... answers) {
        return FormatUpgrade.allAcceptNewest(List.of(1, 2), FakePeerStatuses.of(answers));
    }

    @Test
    void aClusterUpgradesWhenEveryMemberReadsTheNewestFormat() {
        assertThat(mayUpgrade(follower(1, 4), follower(2, 4))).isTrue();
    }

    @Test
    void aMemberOfAnOlderReleaseOrOneThatIsAwayPreventsTheUpgrade() {
        assertThat(mayUpgrade(follower(1, 4), older(2, 4))).isFalse();
        assertThat(mayUpgrade(follower(1, 4))).isFalse();
    }
}
