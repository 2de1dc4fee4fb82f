package io.ticketing.app.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ticketing.file.UserFolders;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Checks that the build keeps tests away from the settings and the screen of the user who runs them. */
@EnabledIfSystemProperty(named = "ticketing.virtual.screen", matches = "true", disabledReason = "Maven sets this up")
class TestIsolationTest {
    @Test
    void theUsersDirectoriesAreReplacedByDirectoriesOfThisJvm() {
        Path home = Path.of(System.getProperty("user.home"));
        UserFolders folders = UserFolders.ofThisProcess();

        assertThat(home.toString()).contains("test-home").doesNotContain("${");
        assertThat(List.of(folders.settings(), folders.state(), folders.nodeData()))
                .allSatisfy(folder -> assertThat(folder.orElseThrow()).startsWithRaw(home));
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void childProcessesUseTheVirtualScreenOfThisJvm() throws Exception {
        assumeTrue(Files.exists(Path.of("/usr/bin/Xvfb")), "Xvfb is not installed");
        String variable = "DISPLAY=" + System.getenv("DISPLAY");
        ProcessBuilder withCopiedEnvironment = new ProcessBuilder("env");
        withCopiedEnvironment.environment().putAll(Map.of("CHANGED", "yes"));

        assertThat(Files.readString(Path.of("/proc/self/environ"), StandardCharsets.ISO_8859_1))
                .as("the environment that this JVM started with")
                .doesNotContain(variable + "\0");
        for (ProcessBuilder child : List.of(new ProcessBuilder("env"), withCopiedEnvironment)) {
            assertThat(child.start().inputReader().lines().filter(line -> line.startsWith("DISPLAY=")))
                    .containsExactly(variable);
        }
    }
}
