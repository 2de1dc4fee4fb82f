package io.ticketing.app.operations.platform.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "The programs are shell scripts.")
@Timeout(120)
class GuardedProcessTest {
    private static final List<String> WITH_A_STUBBORN_CHILD =
            List.of("sh", "-c", "trap '' TERM; sleep 600 & echo $!; wait");

    @TempDir
    private Path directory;

    @Test
    @Tag("slow")
    void closingEndsChildrenThatIgnoreTheSignalAndDeletesTheScratchDirectory() throws Exception {
        Path scratch = Files.createDirectory(directory.resolve("a b"));

        assertEndsItsChild(GuardedProcess.start(WITH_A_STUBBORN_CHILD, Map.of(), Optional.of(scratch)));

        assertThat(scratch).doesNotExist();
    }

    @Test
    @Tag("slow")
    void aSystemWithoutSetsidGetsItsProcessGroupFromBash() throws Exception {
        assertEndsItsChild(GuardedProcess.startInGroup(
                GuardedProcess.JOB_CONTROL, WITH_A_STUBBORN_CHILD, Map.of(), Optional.empty()));
    }

    @Test
    void argumentsAndTheExitCodeArePassedOnUnchanged() throws Exception {
        List<String> command = List.of("sh", "-c", "printf '%s\\n' \"$@\"; exit 9", "sh", "a b", "$HOME", "", "*;");
        try (GuardedProcess guarded = GuardedProcess.start(command, Map.of(), Optional.empty())) {
            assertThat(guarded.process().inputReader().lines()).containsExactly("a b", "$HOME", "", "*;");
            assertThat(guarded.process().waitFor()).isEqualTo(9);
        }
    }

    @Test
    void variablesOfAnyNameArePassedOn() throws Exception {
        Map<String, String> variables = Map.of("a.b", "c", "scratch", "own");
        try (GuardedProcess guarded = GuardedProcess.start(List.of("env"), variables, Optional.empty())) {
            assertThat(guarded.process().inputReader().lines()).contains("a.b=c", "scratch=own");
        }
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "Only Linux has subreapers.")
    void aTunnelThatRestartsIsNotMistakenForAnOrphanOfTheUsersProgram() throws Exception {
        try (ProcessTree tree = ProcessTree.start(new ProcessBuilder("sleep", "600"));
                GuardedProcess tunnel = GuardedProcess.start(
                        List.of("sh", "-c", "echo up; exec sleep 600"), Map.of(), Optional.empty())) {
            assertThat(tunnel.process().inputReader().readLine()).isEqualTo("up");

            assertThat(tree.terminate())
                    .isNotEmpty()
                    .doesNotContain(tunnel.process().toHandle());
        }
    }

    private static void assertEndsItsChild(GuardedProcess guarded) throws IOException {
        long pid = Long.parseLong(guarded.process().inputReader().readLine());
        ProcessHandle child = ProcessHandle.of(pid).orElseThrow();
        await().until(() -> child.info().command().isPresent());

        guarded.close();

        // A zombie has no command. The first process of a container may never collect it.
        await().until(() ->
                !guarded.process().isAlive() && child.info().command().isEmpty());
    }
}
