package io.ticketing.server.clustering;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.observer.proto.Role;
import io.ticketing.server.TicketingServer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("failures")
class HungLeaderTest {
    @Test
    void aLeaderWhoseLoopHangsIsReplacedAndThenFails(@TempDir Path directory) {
        CompletableFuture<Void> cured = new CompletableFuture<>();
        try (TestCluster cluster = TestCluster.start(directory)) {
            cluster.awaitVoters();
            int hung = cluster.awaitLeader();
            TicketingServer server = cluster.server(hung);
            try {
                server.loop().execute(cured::join);

                await().atMost(Duration.ofSeconds(15))
                        .until(() -> IntStream.range(0, TestCluster.SIZE)
                                .anyMatch(slot ->
                                        slot != hung && cluster.figures(slot).getRole() == Role.ROLE_LEADER));
                assertThat(server.broken()).isNotDone();
                assertThat(server.broken())
                        .succeedsWithin(Duration.ofMinutes(1))
                        .asString()
                        .contains("has hung for 30 s");
            } finally {
                cured.complete(null);
            }
        }
    }
}
