package io.ticketing.server.clustering;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.server.loop.Clocks;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that a restart does not reset the elapsed part of a lease. Each start of a node has its own clock, and the test
 * can advance all clocks together.
 */
@Tag("clusters")
final class LeaseOverRestartsTest {
    private static final long USED_NANOS = TimeUnit.SECONDS.toNanos(100);

    private final AtomicLong skippedNanos = new AtomicLong();

    @TempDir
    private Path directory;

    @Test
    void aLeaseGoesOnAfterAllWereStoppedAndAtANodeThatLostItsData() throws IOException {
        try (TestCluster cluster = TestCluster.start(directory, _ -> clocksFromZero())) {
            long askedNanos = nowNanos();
            cluster.acquire("held");
            cluster.awaitAgreement();
            cluster.stopAll();
            cluster.startAll();
            cluster.awaitVoters();
            skippedNanos.addAndGet(USED_NANOS);

            cluster.stopAll();
            cluster.startAll();
            assertThat(ageNanos(cluster, cluster.awaitLeader())).isBetween(USED_NANOS, nowNanos() - askedNanos);

            cluster.empty(0);
            cluster.start(0);
            cluster.awaitVoters();
            await().atMost(TestCluster.PATIENCE).until(() -> ageNanos(cluster, 0) >= USED_NANOS);
            assertThat(ageNanos(cluster, 0)).isLessThan(nowNanos() - askedNanos);
        }
    }

    private long nowNanos() {
        return System.nanoTime() + skippedNanos.get();
    }

    private Clocks clocksFromZero() {
        long origin = nowNanos();
        return new Clocks(() -> nowNanos() - origin, InstantSource.system());
    }

    private static long ageNanos(TestCluster cluster, int slot) {
        return cluster.holder(slot, "held")
                .map(holder -> cluster.server(slot).loop().nowNanos() - holder.grantedNanos())
                .orElse(0L);
    }
}
