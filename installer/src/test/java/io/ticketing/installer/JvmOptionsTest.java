package io.ticketing.installer;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JvmOptionsTest {
    private static final Path JAVA = Path.of(System.getProperty("java.home"), "bin", "java");

    @TempDir
    private Path directory;

    @Test
    void optionsThatJavaKnowsAreKeptWithoutTheirComments() throws Exception {
        Path file = Files.writeString(directory.resolve("known.jvm"), "# A reason.\n-Xss1m\n-XX:+UseG1GC\n");

        assertThat(JvmOptions.ifAcceptedBy(JAVA, file)).containsExactly("-Xss1m", "-XX:+UseG1GC");
    }

    @Test
    void optionsThatWouldKeepJavaFromStartingAreLeftOut() throws Exception {
        Path file = Files.writeString(directory.resolve("gone.jvm"), "-Xss1m\n-XX:RemovedInAnUpdate=1\n");

        assertThat(JvmOptions.ifAcceptedBy(JAVA, file)).isEmpty();
    }
}
