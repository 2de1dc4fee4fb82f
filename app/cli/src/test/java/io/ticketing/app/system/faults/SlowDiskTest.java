package io.ticketing.app.system.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.history.History;
import io.ticketing.history.Operation;
import io.ticketing.history.Outcome;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests slow disks. A node acknowledges an entry only when it is on disk, so slow disks must delay the replies but
 * never make them wrong.
 */
@Tag("failures")
final class SlowDiskTest {
    private static final long LEADER_MILLIS = 1_000;
    private static final long FOLLOWERS_MILLIS = 200;

    @TempDir
    private Path directory;

    @ParameterizedTest
    @MethodSource("io.ticketing.app.system.faults.ChaosRun#rounds")
    void slowDisksMakeTheClusterSlowAndNothingElse(int round) throws Exception {
        try (ChaosRun chaos = ChaosRun.begin(directory, round)) {
            int leader = chaos.leader();
            slow(chaos, leader, LEADER_MILLIS);
            passALease(chaos);
            slow(chaos, (leader + 1) % 3, FOLLOWERS_MILLIS);
            slow(chaos, (leader + 2) % 3, FOLLOWERS_MILLIS);
            long slowFromNanos = System.nanoTime();
            passALease(chaos);
            long slowToNanos = System.nanoTime();
            for (int slot = 0; slot < 3; slot++) {
                slow(chaos, slot, 0);
            }
            chaos.awaitCaughtUp();
            chaos.awaitGrants();
            assertThat(grantsBetween(slowFromNanos, slowToNanos, chaos.checkHistory()))
                    .isNotEmpty()
                    .allSatisfy(grant -> assertThat(grant.returnNanos() - grant.callNanos())
                            .as("no majority has a faster disk")
                            .isGreaterThan(TimeUnit.MILLISECONDS.toNanos(FOLLOWERS_MILLIS)));
        }
    }

    @Test
    void aLeaderWhoseDiskAloneIsSlowHandsOver() throws Exception {
        try (ChaosRun chaos = ChaosRun.begin(directory, 1)) {
            int leader = chaos.leader();
            slow(chaos, leader, 2 * LEADER_MILLIS);

            chaos.awaitOtherLeaderThan(leader);
            chaos.awaitGrants();
            slow(chaos, leader, 0);
            chaos.awaitCaughtUp();
            chaos.checkHistory();
        }
    }

    @Test
    void aClusterWhoseDisksTurnSlowKeepsItsLeaderAndReplacesItAfterAKill() throws Exception {
        try (ChaosRun chaos = ChaosRun.begin(directory, 1)) {
            int leader = chaos.leader();
            for (int next = 1; next <= 3; next++) {
                slow(chaos, (leader + next) % 3, LEADER_MILLIS);
            }
            chaos.awaitGrants();
            assertThat(chaos.leader()).isEqualTo(leader);
            chaos.node(leader).kill();

            chaos.awaitOtherLeaderThan(leader);
            chaos.awaitGrants();
            chaos.checkHistory();
        }
    }

    private void slow(ChaosRun chaos, int slot, long millis) throws Exception {
        SlowFlushes.set(chaos.processId(slot), millis);
    }

    private static void passALease(ChaosRun chaos) throws InterruptedException {
        TimeUnit.SECONDS.sleep(ChaosRun.LEASE_SECONDS + 1);
        chaos.awaitGrants();
    }

    private static List<Operation> grantsBetween(long fromNanos, long toNanos, History history) {
        return history.operations().stream()
                .filter(each -> each.outcome() instanceof Outcome.Granted)
                .filter(each -> each.callNanos() > fromNanos && each.returnNanos() < toNanos)
                .toList();
    }
}
