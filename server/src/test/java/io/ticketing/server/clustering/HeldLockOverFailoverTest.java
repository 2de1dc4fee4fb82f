package io.ticketing.server.clustering;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.lock.HeldLock;
import io.ticketing.lock.Locks;
import io.ticketing.protocol.WireVersion;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("clusters")
final class HeldLockOverFailoverTest {
    /** The lease is longer than the test may take, so that the test cannot pass because a lease expired. */
    private static final Duration LEASE = Duration.ofMinutes(4);

    @ParameterizedTest
    @EnumSource
    void aLockStaysHeldAndIsReleasedAtTheNextLeader(WireVersion wire, @TempDir Path directory) throws Exception {
        try (TestCluster cluster = TestCluster.start(directory);
                Locks locks = Locks.connect(cluster.clientOptions(wire))) {
            HeldLock first = locks.acquire("stock", TestCluster.PATIENCE, LEASE);

            cluster.stop(cluster.awaitLeader());

            locks.acquire("other", TestCluster.PATIENCE, LEASE).close();
            assertThat(locks.tryAcquire("stock", LEASE)).isEmpty();
            first.close();
            assertThat(locks.acquire("stock", TestCluster.PATIENCE, LEASE).fencingToken())
                    .isGreaterThan(first.fencingToken());
        }
    }
}
