package io.ticketing.app.drills.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.drills.application.CommandResult.Ending;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the programs are scripts for a POSIX shell")
@Timeout(60)
class UserProgramTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    @Test
    @Tag("slow")
    void aStoppedApplicationCanFinishItsWork() throws Exception {
        CountDownLatch ready = new CountDownLatch(1);
        List<String> command =
                List.of("sh", "-c", "trap 'echo saved; exit 3' TERM; echo ready; while :; do sleep 1; done");
        try (UserProgram program = UserProgram.start(command, Map.of(), _ -> ready.countDown())) {
            ready.await();

            CommandResult result = program.finish();

            assertThat(result.ending()).isEqualTo(Ending.STOPPED);
            assertThat(result.hasFailed()).isFalse();
            assertThat(result.output()).contains("saved");
            assertThat(result.command()).startsWith("sh -c 'trap '\\''echo saved");
        }
    }

    @Test
    void aCheckGetsTheVariablesAndReportsItsExitCode() throws Exception {
        CommandResult result = UserCheck.run("echo $SERVERS >&2; exit 4", Map.of("SERVERS", "a,b"), PATIENCE);

        assertThat(result).isEqualTo(new CommandResult("echo $SERVERS >&2; exit 4", Ending.EXITED, 4, "a,b\n"));
    }

    @Test
    void aMissingCheckDoesNotCountAsAFailedCheck() throws Exception {
        CommandResult result = UserCheck.run("./no-such-check", Map.of(), PATIENCE);

        assertThat(result.ending()).isEqualTo(Ending.NOT_STARTED);
        assertThat(result.output()).contains("no-such-check");
    }

    @Test
    @Tag("slow")
    void aCheckThatTakesTooLongIsStopped() throws Exception {
        assertThat(UserCheck.run("sleep 600", Map.of(), Duration.ZERO).ending()).isEqualTo(Ending.STOPPED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"./absent verify", " absent", "A=1 B=x absent|cat", "'./absent' x", "absent; true"})
    void aMissingProgramIsFoundBeforehand(String line) throws Exception {
        assertThat(UserCheck.missingProgram(line)).get().asString().endsWith("absent");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/bin/sh absent",
                "cd app && ./absent",
                "if true; then :; fi",
                "! absent",
                "(absent)",
                "$CHECK",
                "~/absent",
                "./absent*",
                "PATH=bin absent",
                "A=absent",
                "2>log true",
                "absent () { true; }; absent",
                ". ./absent"
            })
    void aLineWhoseProgramOnlyTheShellKnowsIsLeftAlone(String line) throws Exception {
        assertThat(UserCheck.missingProgram(line)).isEmpty();
    }

    @Test
    void lookingForTheProgramRunsNothing(@TempDir Path folder) throws Exception {
        assertThat(UserCheck.missingProgram("eval touch " + folder.resolve("ran")))
                .isEmpty();
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void onlyTheEndOfALongOutputIsKept() throws Exception {
        assertThat(UserCheck.run("seq 20000", Map.of(), PATIENCE).output())
                .hasSize(UserProgram.MAX_OUTPUT_CHARS)
                .endsWith("\n20000\n");
    }
}
