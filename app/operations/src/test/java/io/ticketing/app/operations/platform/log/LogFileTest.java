package io.ticketing.app.operations.platform.log;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

class LogFileTest {
    private static final Logger LOG = LoggerFactory.getLogger("io.ticketing.app.operations.platform.log.LogFileTest");

    @TempDir
    private Path folder;

    @AfterEach
    void close() {
        LogFile.close();
    }

    @Test
    void onlyMessagesAtOrAboveTheLevelAreWrittenWithStackTraces() throws Exception {
        LogFile.open(folder, Level.INFO);
        LOG.info("one thing");
        LOG.debug("another thing");
        LOG.error("it broke", new IllegalStateException("why"));
        LogFile.close();
        assertThat(folder.resolve(LogFile.NAME))
                .content()
                .contains("INFO  LogFileTest", "one thing", "IllegalStateException: why", "\tat ")
                .doesNotContain("another thing");
    }

    @Test
    void anUnusableLogDirectoryDoesNotCauseAFailure() throws Exception {
        Path file = Files.writeString(folder.resolve("file"), "");
        LogFile.open(file.resolve("below"), Level.INFO);
        LOG.info("nowhere");
        assertThat(file).isRegularFile();
    }
}
