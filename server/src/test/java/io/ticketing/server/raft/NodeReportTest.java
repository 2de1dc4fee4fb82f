package io.ticketing.server.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.server.replica.GrantTimes;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;

class NodeReportTest {
    private static final ByteString OF_ENDED_LEADER =
            new NodeReport(7, true, 5, GrantTimes.upTo(3, -9), true, true).toBytes(0);

    @Test
    void theReportCarriesThatTheLeaderHasExited() {
        assertThat(NodeReport.of(OF_ENDED_LEADER, 0).leaderHasEnded()).isTrue();
    }

    @Test
    void anOlderReleasesReportIsReadAndDoesNotSupportAnEarlyElection() {
        NodeReport older = NodeReport.of(OF_ENDED_LEADER.substring(0, OF_ENDED_LEADER.size() - 2), 0);

        assertThat(older.term()).isEqualTo(7);
        assertThat(older.grantTimes().toAges(0))
                .isEqualTo(GrantTimes.upTo(3, -9).toAges(0));
        assertThat(older.leaderHasEnded()).isFalse();
    }

    @Test
    void theReportCarriesThatTheNodeIsStoppingUnlessItsReleaseIsOlder() {
        NodeReport older = NodeReport.of(OF_ENDED_LEADER.substring(0, OF_ENDED_LEADER.size() - 1), 0);

        assertThat(NodeReport.of(OF_ENDED_LEADER, 0).isStopping()).isTrue();
        assertThat(older.isStopping()).isFalse();
        assertThat(older.leaderHasEnded()).isTrue();
    }
}
