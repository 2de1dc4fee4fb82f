package io.ticketing.app.system.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests a node whose disk is full. A file size limit on its process makes every write to its log fail. The test needs
 * Linux's {@code prlimit}, but no special rights.
 */
@Tag("failures")
final class FullDiskTest {
    /** The exit code of a node that had to stop. See {@code docs/command-line.md}. */
    private static final int BROKEN = 10;

    @TempDir
    private Path directory;

    /** Fills the leader's disk. With more than one round, it also fills a follower's disk. */
    @ParameterizedTest
    @MethodSource("io.ticketing.app.system.faults.ChaosRun#rounds")
    void aNodeWithAFullDiskReportsItAndExitsWhileTheOthersContinue(int round) throws Exception {
        try (ChaosRun chaos = ChaosRun.begin(directory, round)) {
            int full = (chaos.leader() + round - 1) % 3;
            ProcessLimits.fillDisk(chaos.processId(full));
            ChaosRun.End end = chaos.awaitEnd(full);
            assertThat(end.exitCode()).isEqualTo(BROKEN);
            assertThat(end.lastLines().getLast())
                    .startsWith("stopped: The log cannot be written: ")
                    .contains(". Check that the disk is healthy and has free space");
            chaos.awaitGrants();
            chaos.node(full).start();
            chaos.awaitCaughtUp();
            chaos.awaitGrants();
            chaos.checkHistory();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"DISK_FULL", "NO_HANDLES"})
    void aClusterThatHadToElectWhileNoNodeCouldWriteServesAgain(NodeFault fault) throws Exception {
        try (ChaosRun chaos = ChaosRun.begin(directory, 1)) {
            int leader = chaos.leader();
            chaos.node(leader).pause();
            for (int slot = 0; slot < 3; slot++) {
                fault.begin(chaos, slot);
            }
            // Let the fault last for several election timeouts.
            TimeUnit.SECONDS.sleep(3);
            chaos.node(leader).resume();
            for (int slot = 0; slot < 3; slot++) {
                fault.undo(chaos, slot);
            }

            chaos.restartExitedNodes();
            chaos.awaitGrants();
            chaos.checkHistory();
        }
    }
}
