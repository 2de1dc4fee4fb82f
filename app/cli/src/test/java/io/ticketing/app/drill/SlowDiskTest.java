package io.ticketing.app.drill;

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
 * Disks that take long to write. A node answers for an entry when that is on its disk; so the slower the disks, the later the
 * answers, but they are right.
 */
@Tag("failures")
final class SlowDiskTest {
    private static final long LEADER_MILLIS = 1_000;
    private static final long FOLLOWERS_MILLIS = 200;

    @TempDir
    private Path directory;

    @ParameterizedTest
    @MethodSource("io.ticketing.app.drill.Ordeal#rounds")
    void slowDisksMakeTheClusterSlowAndNothingElse(int round) throws Exception {
        try (Ordeal ordeal = Ordeal.begin(directory, round)) {
            int leader = ordeal.leader();
            slow(ordeal, leader, LEADER_MILLIS);
            passALease(ordeal);
            slow(ordeal, (leader + 1) % 3, FOLLOWERS_MILLIS);
            slow(ordeal, (leader + 2) % 3, FOLLOWERS_MILLIS);
            long slowFromNanos = System.nanoTime();
            passALease(ordeal);
            long slowToNanos = System.nanoTime();
            for (int slot = 0; slot < 3; slot++) {
                slow(ordeal, slot, 0);
            }
            ordeal.awaitWhole();
            ordeal.awaitGrants();
            assertThat(grantsBetween(slowFromNanos, slowToNanos, ordeal.judge()))
                    .isNotEmpty()
                    .allSatisfy(grant -> assertThat(grant.returnNanos() - grant.callNanos())
                            .as("no majority has a faster disk")
                            .isGreaterThan(TimeUnit.MILLISECONDS.toNanos(FOLLOWERS_MILLIS)));
        }
    }

    @Test
    void aLeaderWhoseDiskAloneIsSlowHandsOver() throws Exception {
        try (Ordeal ordeal = Ordeal.begin(directory, 1)) {
            int leader = ordeal.leader();
            slow(ordeal, leader, 2 * LEADER_MILLIS);

            ordeal.awaitOtherLeaderThan(leader);
            ordeal.awaitGrants();
            slow(ordeal, leader, 0);
            ordeal.awaitWhole();
            ordeal.judge();
        }
    }

    private void slow(Ordeal ordeal, int slot, long millis) throws Exception {
        SlowFlushes.set(ordeal.processId(slot), millis, directory);
    }

    private static void passALease(Ordeal ordeal) throws InterruptedException {
        TimeUnit.SECONDS.sleep(Ordeal.LEASE_SECONDS + 1);
        ordeal.awaitGrants();
    }

    private static List<Operation> grantsBetween(long fromNanos, long toNanos, History history) {
        return history.operations().stream()
                .filter(each -> each.outcome() instanceof Outcome.Granted)
                .filter(each -> each.callNanos() > fromNanos && each.returnNanos() < toNanos)
                .toList();
    }
}
