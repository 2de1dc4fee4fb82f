package io.ticketing.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.ticketing.observer.proto.DiskFigures;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Role;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StallMetricsTest {
    @ParameterizedTest
    @CsvSource({
        "ROLE_SINGLE, 40000, commit=40 disk=50 loop=60 start=70",
        "ROLE_LEADER, 0, disk=50 loop=60 start=70",
        "ROLE_CANDIDATE, 40000, commit=40 disk=50 loop=60 start=70",
        "ROLE_CANDIDATE, 0, ''",
        "ROLE_FOLLOWER, 0, ''"
    })
    void onlyAServerThatShouldServeIsHeldUp(Role role, long uncommittedMillis, String expected) {
        NodeFigures state = NodeFigures.newBuilder()
                .setRole(role)
                .setUncommittedMillis(uncommittedMillis)
                .setDisk(DiskFigures.newBuilder().setFlushMillis(50_000))
                .build();
        MetricsBuilder out = new MetricsBuilder();
        new StallMetrics(state, TimeUnit.SECONDS.toNanos(60), TimeUnit.SECONDS.toNanos(70)).addTo(out);

        assertThat(((GaugeSnapshot) out.all().getFirst())
                        .getDataPoints().stream()
                                .filter(point -> point.getValue() > 0)
                                .map(point -> point.getLabels().get("step") + "=" + Math.round(point.getValue()))
                                .sorted()
                                .collect(Collectors.joining(" ")))
                .isEqualTo(expected);
    }
}
