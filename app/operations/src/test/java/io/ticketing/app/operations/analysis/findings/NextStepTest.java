package io.ticketing.app.operations.analysis.findings;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.testing.Observed;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.WireVersion;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests which locks are offered for release when forked workers share one series of owners. */
class NextStepTest {
    private static ReportedKey held(long token, String address, long connection) {
        return Observed.heldBy("key:" + token, token, address, (1L << 32) + token, connection, WireVersion.V0_3);
    }

    @Test
    void everyClosedConnectionIsOfferedButNeitherAnOpenOneNorALockFromBeforeARestart() {
        List<ReportedKey> closed = List.of(held(1, "10.0.0.1:4001", 0), held(2, "10.0.0.1:4002", 0));
        List<ReportedKey> others = List.of(held(3, "10.0.0.1:4003", 7), held(4, "", 0));

        assertThat(NextStep.Release.ofClosed(
                        Stream.concat(others.stream(), closed.stream()).toList(), true))
                .isEqualTo(new NextStep.Release(closed, others, true));
    }
}
