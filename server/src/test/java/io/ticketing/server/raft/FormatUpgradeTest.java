package io.ticketing.server.raft;

import static io.ticketing.server.raft.FakePeerStatuses.follower;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import io.ticketing.server.replica.LogFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FormatUpgradeTest {
    private static final FormatStatus KEPT = new FormatStatus(LogFormat.FIRST, LogFormat.NEWEST, true);

    private static boolean mayUpgrade(PeerStatus... answers) {
        return FormatUpgrade.allAcceptUpgrade(List.of(1, 2), FakePeerStatuses.of(answers));
    }

    @Test
    void aClusterUpgradesWhenEveryMemberReadsTheNewestFormat() {
        assertThat(mayUpgrade(follower(1, 4), follower(2, 4))).isTrue();
    }

    @Test
    void aMemberThatIsOlderOrAwayOrKeepsTheFormatPreventsTheUpgrade() {
        assertThat(mayUpgrade(follower(1, 4), follower(2, 4, FormatStatus.UNREPORTED)))
                .isFalse();
        assertThat(mayUpgrade(follower(1, 4), follower(2, 4, KEPT))).isFalse();
        assertThat(mayUpgrade(follower(1, 4))).isFalse();
    }

    @Test
    void aNodeThatCannotReadTheClustersFormatIsNotAdded() {
        HostPort address = new HostPort("127.0.0.1", 4);
        ClusterStatus upgraded = FakePeerStatuses.of(FakePeerStatuses.leader(0, 4, 3));

        assertThat(MembershipValidator.ofAddition(
                        3, address, Optional.of(follower(3, 4, FormatStatus.UNREPORTED)), upgraded))
                .contains(Problem.of("members.older", address));
        assertThat(MembershipValidator.ofAddition(3, address, Optional.of(follower(3, 4, KEPT)), upgraded))
                .isEmpty();
    }
}
