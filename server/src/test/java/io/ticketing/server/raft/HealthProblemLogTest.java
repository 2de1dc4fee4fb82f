package io.ticketing.server.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.server.endtoend.LogLines;
import io.ticketing.server.raft.RaftStatus.Follower;
import io.ticketing.server.raft.RaftStatus.Role;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class HealthProblemLogTest {
    @Test
    void aSlowDiskAndALaggingFollowerAreLoggedOnceIfTheyPersist() {
        RaftStatus status = new RaftStatus(Role.LEADER, 1, 50_000, List.of(new Follower(1, 0, 10)));
        List<HealthProblem> findings = new NodeHealth(
                        status,
                        3,
                        List.of(),
                        3,
                        Optional.empty(),
                        0,
                        new DiskState(2_000_000_000L, true, 1L << 40, Optional.empty()))
                .problems(3_000);
        HealthProblemLog log = new HealthProblemLog();
        assertThat(findings).extracting(HealthProblem::isUnready).containsExactly(false, true);

        try (LogLines lines = new LogLines()) {
            log.update(findings, 0);
            assertThat(lines.lines()).isEmpty();
            for (int second = 1; second < 60; second++) {
                log.update(findings, TimeUnit.SECONDS.toNanos(second));
            }
            assertThat(lines.lines())
                    .satisfiesExactly(
                            line -> assertThat(line).contains("slot 1 is 50000 entries behind"),
                            line -> assertThat(line).contains("2000 ms to flush"));
        }
    }
}
