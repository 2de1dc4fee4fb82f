package io.ticketing.app.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class ToolkitCacheDirectoryTest {
    @Test
    void aFullHomeDirectoryDoesNotPreventStartup() throws IOException {
        assertThat(ToolkitCacheDirectory.fallbackDirectory(1L << 30)).isEmpty();
        Path elsewhere = ToolkitCacheDirectory.fallbackDirectory(4_096).orElseThrow();
        assertThat(elsewhere).isEmptyDirectory();
        Files.delete(elsewhere);
    }
}
