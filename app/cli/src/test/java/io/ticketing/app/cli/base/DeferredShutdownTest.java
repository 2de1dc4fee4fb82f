package io.ticketing.app.cli.base;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.operations.platform.log.ProcessOutput;
import io.ticketing.testing.ChildJvm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DeferredShutdownTest {
    private static final int LINES = 5_000;

    /** Logs during the exit, after the hook that waits for the log has ended. */
    static final class LogsLate {
        private LogsLate() {}

        public static void main(String[] arguments) throws InterruptedException {
            ProcessOutput.install();
            CountDownLatch told = new CountDownLatch(1);
            try (var _ = DeferredShutdown.withoutLimit(told::countDown)) {
                Thread.ofPlatform().start(() -> System.exit(0));
                told.await();
                await().until(() -> Thread.getAllStackTraces().keySet().stream()
                        .noneMatch(thread -> thread.getName().equals("ticketing-last-words")));
                for (int i = 0; i < LINES; i++) {
                    System.err.println("late");
                }
            }
        }
    }

    @Test
    void whatTheDeferredWorkLogsIsWritten(@TempDir Path folder) throws Exception {
        Path log = folder.resolve("log");

        ChildJvm.of(LogsLate.class)
                .process()
                .redirectError(log.toFile())
                .start()
                .waitFor();

        assertThat(Files.readAllLines(log).stream().filter("late"::equals).count())
                .isEqualTo(LINES);
    }
}
