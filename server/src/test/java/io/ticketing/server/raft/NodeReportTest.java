package io.ticketing.server.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.server.auth.MonitorPass;
import io.ticketing.server.auth.MonitorToken;
import io.ticketing.server.replica.GrantTimes;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodeReportTest {
    private static final GrantTimes GRANTS = GrantTimes.upTo(3, -9);
    private static final MonitorPass PASS = new MonitorPass(new MonitorToken("made up"), "abc");
    private static final int PASS_BYTES = 12;
    private static final ByteString REPORT = new NodeReport(7, true, 5, GRANTS, 9, true, 700, 40_000, PASS).toBytes(0);

    private static ByteString withoutLast(int bytes) {
        return REPORT.substring(0, REPORT.size() - PASS_BYTES - bytes);
    }

    @Test
    void everyValueArrives() {
        NodeReport read = NodeReport.of(REPORT, 0).orElseThrow();

        assertThat(read).isEqualTo(new NodeReport(7, true, 5, read.grantTimes(), 9, true, 700, 40_000, PASS));
        assertThat(read.grantTimes().toAges(0)).isEqualTo(GRANTS.toAges(0));
    }

    @Test
    void theLastReleaseReadsThatTheLogHasFormat2AndMayKeepIt() {
        ByteString format = withoutLast(Long.BYTES + Short.BYTES);

        assertThat(format.substring(format.size() - 3).toByteArray()).containsExactly(2, 3, 0);
    }

    @Test
    void theLastReleaseReportsNoObserverPort() {
        NodeReport read = NodeReport.of(withoutLast(Short.BYTES), 0).orElseThrow();

        assertThat(read.silenceNanos()).isEqualTo(700);
        assertThat(read.observerPort()).isZero();
        assertThat(read.pass()).isEqualTo(MonitorPass.NONE);
    }

    /** The numbers are the bytes that the versions 0.5.0 to 0.1.0 leave out. */
    @ParameterizedTest
    @ValueSource(ints = {10, 13, 21, 22, 23})
    void anEarlierVersionIsRecognisedByItsShorterReport(int missingBytes) {
        assertThat(NodeReport.of(withoutLast(missingBytes), 0)).isEmpty();
    }
}
