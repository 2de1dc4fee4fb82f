package io.ticketing.app.operations.platform.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class RotatingFileTest {
    @TempDir
    private Path home;

    @Test
    void fullFilesAreRotatedAndThreeAreKept() throws IOException {
        RotatingFile file = new RotatingFile(home, "log");
        for (char each = 'a'; each <= 'f'; each++) {
            file.write(each);
            file.write(new byte[RotatingFile.FULL_BYTES]);
        }

        assertThat(home.toFile().list()).containsExactlyInAnyOrder("log", "log.1", "log.2", "log.3");
        assertThat(Files.readAllBytes(home.resolve("log"))[0]).isEqualTo((byte) 'f');
        assertThat(Files.readAllBytes(home.resolve("log.3"))[0]).isEqualTo((byte) 'c');
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "links need a privilege there")
    void aLinkedFileIsRotatedThroughItsLink() throws IOException {
        Path link = Files.createSymbolicLink(home.resolve("log"), Path.of("elsewhere"));
        RotatingFile file = new RotatingFile(home, "log");
        file.write(new byte[RotatingFile.FULL_BYTES]);
        file.write('b');

        assertThat(link).isSymbolicLink();
        assertThat(home.resolve("elsewhere")).hasContent("b");
        assertThat(home.resolve("log.1")).hasSize(RotatingFile.FULL_BYTES);
    }

    @Test
    void aDeletedFileAndAMovedFolderAreCreatedAgain() throws IOException {
        Path folder = home.resolve("logs");
        RotatingFile file = new RotatingFile(folder, "log");
        file.write('a');
        Files.delete(folder.resolve("log"));
        file.write('b');
        Files.move(folder, home.resolve("moved"));
        file.write('c');

        assertThat(home.resolve("moved/log")).hasContent("b");
        assertThat(folder.resolve("log")).hasContent("c");
    }
}
