package io.ticketing.server.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.server.replica.GrantTimes;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;

class NodeReportTest {
    private static ByteString report(long term, long leaderlessTerm) {
        return new NodeReport(
                        term,
                        true,
                        5,
                        GrantTimes.upTo(3, -9),
                        leaderlessTerm,
                        true,
                        FakePeerStatuses.UPGRADED,
                        700,
                        40_000)
                .toBytes(0);
    }

    /** Reads a report without its format and what follows, and without as many bytes before that as an older release leaves out. */
    private static NodeReport withoutLast(int bytes, ByteString report) {
        return NodeReport.of(report.substring(0, report.size() - Short.BYTES - Long.BYTES - 3 - bytes), 0);
    }

    @Test
    void theReportCarriesTheTermWhoseLeaderIsGone() {
        assertThat(NodeReport.of(report(7, 9), 0).leaderlessTerm()).isEqualTo(9);
    }

    @Test
    void aReportThatNamesNoFormatComesFromANodeThatReadsOnlyTheFirst() {
        assertThat(NodeReport.of(report(7, 9), 0).format()).isEqualTo(FakePeerStatuses.UPGRADED);
        assertThat(withoutLast(0, report(7, 9)).format()).isEqualTo(FormatStatus.UNREPORTED);
    }

    @Test
    void theReportCarriesTheExpectedSilenceUnlessItsReleaseIsOlder() {
        ByteString report = report(7, 9);

        assertThat(NodeReport.of(report, 0).silenceNanos()).isEqualTo(700);
        assertThat(NodeReport.of(report.substring(0, report.size() - Short.BYTES - Long.BYTES), 0)
                        .silenceNanos())
                .isZero();
    }

    @Test
    void theReportCarriesTheObserverPortUnlessItsReleaseIsOlder() {
        ByteString report = report(7, 9);

        assertThat(NodeReport.of(report, 0).observerPort()).isEqualTo(40_000);
        assertThat(NodeReport.of(report.substring(0, report.size() - Short.BYTES), 0)
                        .observerPort())
                .isZero();
    }

    @Test
    void anOlderReleasesFlagSpeaksOfTheNodesOwnTerm() {
        assertThat(withoutLast(Long.BYTES, report(7, 7)).leaderlessTerm()).isEqualTo(7);
        assertThat(withoutLast(Long.BYTES, report(7, 6)).leaderlessTerm()).isEqualTo(NodeReport.NO_TERM);
    }

    @Test
    void aReportWithoutThatFlagIsReadAndDoesNotSupportAnEarlyElection() {
        NodeReport older = withoutLast(Long.BYTES + 2, report(7, 7));

        assertThat(older.term()).isEqualTo(7);
        assertThat(older.grantTimes().toAges(0))
                .isEqualTo(GrantTimes.upTo(3, -9).toAges(0));
        assertThat(older.leaderlessTerm()).isEqualTo(NodeReport.NO_TERM);
    }

    @Test
    void theReportCarriesThatTheNodeIsStoppingUnlessItsReleaseIsOlder() {
        NodeReport older = withoutLast(Long.BYTES + 1, report(7, 7));

        assertThat(NodeReport.of(report(7, 7), 0).isStopping()).isTrue();
        assertThat(older.isStopping()).isFalse();
        assertThat(older.leaderlessTerm()).isEqualTo(7);
    }
}
