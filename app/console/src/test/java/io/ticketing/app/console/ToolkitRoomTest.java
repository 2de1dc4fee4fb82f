package io.ticketing.app.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class ToolkitRoomTest {
    @Test
    void aFullHomeFolderIsNoReasonNotToStart() throws IOException {
        assertThat(ToolkitRoom.elsewhere(1L << 30)).isEmpty();
        Path elsewhere = ToolkitRoom.elsewhere(4_096).orElseThrow();
        assertThat(elsewhere).isEmptyDirectory();
        Files.delete(elsewhere);
    }
}
