package io.ticketing.app.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class ToolkitCacheFolderTest {
    @Test
    void aFullHomeFolderIsNoReasonNotToStart() throws IOException {
        assertThat(ToolkitCacheFolder.elsewhere(1L << 30)).isEmpty();
        Path elsewhere = ToolkitCacheFolder.elsewhere(4_096).orElseThrow();
        assertThat(elsewhere).isEmptyDirectory();
        Files.delete(elsewhere);
    }
}
