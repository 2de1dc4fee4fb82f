package io.ticketing.installer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NativeLaunchersTest {
    @Test
    void eachLauncherGetsItsOptionsInTheSectionThatJpackageReads(@TempDir Path image) throws IOException {
        Path app = Files.createDirectories(image.resolve("Ticketing/app"));
        String configuration = "[Application]\n[JavaOptions]\n[ArgOptions]\n";
        Path commands = Files.writeString(app.resolve("ticketing.cfg"), configuration);
        Path console = Files.writeString(app.resolve("Ticketing Console.cfg"), configuration);
        String forAll = "java-options=--enable-native-access=ALL-UNNAMED";
        String forTheConsole = "java-options=-XX:CompilationMode=quick-only";

        NativeLaunchers.main(new String[] {image.toString()});

        assertThat(Files.readAllLines(commands))
                .containsSubsequence("[JavaOptions]", forAll, "[ArgOptions]")
                .doesNotContain(forTheConsole);
        assertThat(Files.readAllLines(console))
                .containsSubsequence("[JavaOptions]", forAll, forTheConsole, "[ArgOptions]");
    }
}
