package io.ticketing.installer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "It needs a shell.")
class QuietProcessTest {
    @TempDir
    private Path directory = Path.of("");

    private void run(String script) throws Exception {
        QuietProcess.create(
                directory.resolve("cache"),
                new ProcessBuilder("sh", "-c", "echo note; echo warning >&2; " + script).directory(directory.toFile()));
    }

    @Test
    void aStepMayPrintMoreThanAPipeHolds() throws Exception {
        run("head -c 200000 /dev/zero >&2; touch cache");
        assertThat(directory.resolve("cache")).exists();
    }

    @ParameterizedTest
    @ValueSource(strings = {"touch cache; exit 3", "exit 0"})
    void aFailedStepShowsAllThatItPrinted(String script) {
        assertThatIOException().isThrownBy(() -> run(script)).withMessageContainingAll("cache", "note", "warning");
    }
}
