package io.ticketing.app.operations.platform.process;

import static org.awaitility.Awaitility.await;

import io.ticketing.testing.ChildJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(value = OS.LINUX, disabledReason = "The state of a process is read from /proc.")
@Timeout(120)
class ProcessPauserTest {
    private Process sleeper;

    @BeforeEach
    void startSleeper() throws IOException {
        sleeper = new ProcessBuilder("sleep", "600").start();
    }

    @AfterEach
    void endSleeper() {
        sleeper.destroyForcibly();
    }

    @Test
    void aProcessIsResumedOnRequestAndOnClosing() throws IOException {
        try (ProcessPauser pauser = new ProcessPauser()) {
            pauser.prepare();
            pauser.pause(sleeper.pid());
            await().until(this::isPaused);
            pauser.resume(sleeper.pid());
            await().until(() -> !isPaused());
            pauser.pause(sleeper.pid());
            await().until(this::isPaused);
        }
        await().until(() -> !isPaused());
    }

    @Test
    void aProcessIsResumedWhenTheJvmThatPausedItIsKilled() throws IOException {
        Process jvm =
                ChildJvm.of(Pausing.class).process(Long.toString(sleeper.pid())).start();
        try {
            await().until(this::isPaused);
        } finally {
            jvm.destroyForcibly();
        }
        await().until(() -> !isPaused());
    }

    private boolean isPaused() throws IOException {
        return Files.readString(Path.of("/proc/" + sleeper.pid() + "/stat")).contains(") T ");
    }

    /** Pauses a process and waits to be killed. */
    static final class Pausing {
        private Pausing() {}

        public static void main(String[] arguments) throws IOException, InterruptedException {
            try (ProcessPauser pauser = new ProcessPauser()) {
                pauser.prepare();
                pauser.pause(Long.parseLong(arguments[0]));
                Thread.sleep(600_000);
            }
        }
    }
}
