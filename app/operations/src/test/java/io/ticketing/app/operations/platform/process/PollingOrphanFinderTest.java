package io.ticketing.app.operations.platform.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the program is a shell script")
class PollingOrphanFinderTest {
    @Test
    void aChildThatWasSeenIsFoundAfterItsParentHasEnded() throws Exception {
        Process script = new ProcessBuilder("sh", "-c", "trap '' TERM; sleep 600 & trap - TERM; echo $!; wait").start();
        ProcessHandle step = ProcessHandle.of(
                        Long.parseLong(script.inputReader().readLine()))
                .orElseThrow();
        try (ProcessTree tree = new ProcessTree(script, new PollingOrphanFinder(), Optional.empty())) {
            assertThat(tree.terminate()).containsExactly(script.toHandle());
            assertThat(script.waitFor()).isEqualTo(143);

            assertThat(tree.terminate()).containsExactly(step);
        } finally {
            step.destroyForcibly();
        }
    }
}
