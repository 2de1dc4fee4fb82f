package io.ticketing.server.loop;

import static io.ticketing.observer.proto.ConnectionRefusal.CONNECTION_REFUSAL_TLS;
import static io.ticketing.observer.proto.ConnectionRefusal.CONNECTION_REFUSAL_TOKEN;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.RefusedConnections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class RecentRefusalsTest {
    private final RecentRefusals refusals = new RecentRefusals();

    @Test
    void aSeriesIsKeptFromItsLastRefusalAndThenBeginsAgain() {
        refusals.add("a", CONNECTION_REFUSAL_TOKEN, 0);
        refusals.add("a", CONNECTION_REFUSAL_TLS, 0);
        refusals.add("a", CONNECTION_REFUSAL_TOKEN, 1);
        assertThat(refusals.report(0, RecentRefusals.KEPT_NANOS))
                .extracting(RefusedConnections::getCount)
                .containsExactly(2L, 1L);
        assertThat(refusals.report(0, RecentRefusals.KEPT_NANOS + 1)).hasSize(1);

        refusals.add("a", CONNECTION_REFUSAL_TOKEN, RecentRefusals.KEPT_NANOS + 2);
        assertThat(refusals.report(0, RecentRefusals.KEPT_NANOS + 2))
                .extracting(RefusedConnections::getFirstUptimeMillis)
                .containsExactly(15_000L);
    }

    @Test
    void manyHostsAreAllCountedInASmallReport() {
        for (int i = 0; i < 1_000; i++) {
            refusals.add("10.200.200." + i % 250, CONNECTION_REFUSAL_TOKEN, 0);
        }

        List<RefusedConnections> report = refusals.report(-TimeUnit.DAYS.toNanos(100), 0);
        assertThat(report).hasSize(RecentRefusals.MAX_WITH_HOST + 1);
        assertThat(report.getLast().getHost()).isEmpty();
        assertThat(report.stream().mapToLong(RefusedConnections::getCount).sum())
                .isEqualTo(1_000);
        assertThat(NodeFigures.newBuilder().addAllRecentRefusals(report).build().getSerializedSize())
                .isLessThan(600);
    }
}
