package io.ticketing.app.drills.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.drills.application.CommandResult.Ending;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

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

    @Test
    void onlyTheEndOfALongOutputIsKept() throws Exception {
        assertThat(UserCheck.run("seq 20000", Map.of(), PATIENCE).output())
                .hasSize(UserProgram.MAX_OUTPUT_CHARS)
                .endsWith("\n20000\n");
    }
}
