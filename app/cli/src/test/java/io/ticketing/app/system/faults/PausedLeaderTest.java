package io.ticketing.app.system.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.history.History;
import io.ticketing.history.Outcome;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Pauses a leader for longer than a lease while requests are on their way to it, and then resumes it. The resumed node
 * does not yet know that another node leads, and its replies must still be consistent with those of the new leader.
 */
@Tag("clusters")
final class PausedLeaderTest {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @MethodSource("io.ticketing.app.system.faults.ChaosRun#rounds")
    void aResumedLeadersRepliesAreConsistentWithWhatHappenedMeanwhile(int round) throws Exception {
        try (ChaosRun chaos = ChaosRun.begin(directory, round)) {
            int paused = chaos.leader();
            chaos.addLoadOn(paused);
            chaos.awaitGrants();
            chaos.node(paused).pause();
            long pausedNanos = System.nanoTime();
            chaos.awaitOtherLeaderThan(paused);
            chaos.awaitGrants();
            TimeUnit.SECONDS.sleep(ChaosRun.LEASE_SECONDS + 1);

            long wokenNanos = System.nanoTime();
            chaos.node(paused).resume();
            chaos.awaitCaughtUp();
            chaos.awaitGrants();
            History history = chaos.checkHistory();
            assertThat(history.operations())
                    .as("answered by whoever led meanwhile")
                    .anyMatch(each -> each.callNanos() > pausedNanos
                            && each.returnNanos() < wokenNanos
                            && each.outcome() instanceof Outcome.Granted);
            assertThat(history.operations())
                    .as("asked before or during the pause, answered after it")
                    .anyMatch(each -> each.callNanos() < wokenNanos && each.returnNanos() > wokenNanos);
        }
    }

    @Test
    @Tag("failures")
    void aLeaderThatKeepsStallingIsNotDeposedAgainAndAgain() throws Exception {
        try (ChaosRun chaos = ChaosRun.begin(directory, 1)) {
            int changes = 0;
            for (int stall = 0; stall < 12; stall++) {
                int stalled = chaos.leader();
                chaos.node(stalled).pause();
                TimeUnit.MILLISECONDS.sleep(1_500);
                chaos.node(stalled).resume();
                chaos.awaitCaughtUp();
                chaos.awaitGrants();
                changes += chaos.leader() == stalled ? 0 : 1;
            }

            assertThat(changes).isLessThanOrEqualTo(5);
            chaos.checkHistory();
        }
    }

    /** Whether a pause catches a grant on its way is a matter of chance, so this test pauses many times. */
    @Test
    @Tag("failures")
    void resumedLeadersSendNoGrantAfterItsLease() throws Exception {
        try (ChaosRun chaos = ChaosRun.begin(directory, 1)) {
            // A client that knows only one node waits for that node's replies through the pause.
            IntStream.range(0, 3).forEach(chaos::addLoadOn);
            for (int pause = 0; pause < 8; pause++) {
                TimeUnit.SECONDS.sleep(ChaosRun.LEASE_SECONDS);
                chaos.awaitGrants();
                int paused = chaos.leader();
                chaos.node(paused).pause();
                chaos.awaitOtherLeaderThan(paused);
                TimeUnit.SECONDS.sleep(ChaosRun.LEASE_SECONDS + 1);
                chaos.node(paused).resume();
                chaos.awaitCaughtUp();
            }
            chaos.checkHistory();
        }
    }
}
