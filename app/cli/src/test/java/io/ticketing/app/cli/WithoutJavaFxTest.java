package io.ticketing.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.boot.Main;
import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.drills.demo.DemoSandbox;
import io.ticketing.app.drills.demo.Story;
import io.ticketing.app.operations.action.Sandbox;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.testing.ChildJvm;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the program without JavaFX on the class path. */
@Tag("clusters")
class WithoutJavaFxTest {
    @TempDir
    private Path folder;

    /**
     * Runs each argument as a command line. One process runs them all, because starting a JVM takes most of the time.
     */
    public static void main(String[] lines) {
        for (String line : lines) {
            String[] words = line.split(" ");
            System.out.println(words[0] + " ended with " + Main.run(words));
        }
        System.exit(0);
    }

    @Test
    void commandsRunAndTheConsoleReportsWhatIsMissing() throws Exception {
        try (Sandbox sandbox = new DemoSandbox(Story.EVERYDAY, 0, _ -> {})) {
            Target target = ((Sandbox.Start.Running) sandbox.start(true)).target();
            String server = " --server " + target.client();
            String observer = server + " --observer " + target.observer();

            String said = run(
                    "--help",
                    "serve --check --listen 0.3=127.0.0.1:0 --observer 127.0.0.1:0",
                    "keys" + observer,
                    "watch --seconds 1" + observer,
                    "record a.rec --seconds 1" + observer,
                    "replay a.rec",
                    "doctor --timeout 60 " + target.client() + " --observer " + target.observer(),
                    "demo --port 0 --seconds 1",
                    "console");

            assertThat(said.lines().filter(line -> line.contains(" ended with ")))
                    .hasSize(9)
                    .filteredOn(line -> !line.endsWith(" 0"))
                    .containsExactly("console ended with " + ExitCode.USAGE.number());
            assertThat(said)
                    .contains("The console needs JavaFX", "No JavaFX is available")
                    .doesNotContain("NoClassDefFound");
        }
    }

    private String run(String... lines) throws IOException, InterruptedException {
        List<Path> classPath = ChildJvm.testClassPath().stream()
                .filter(entry -> !entry.getFileName().toString().contains("javafx"))
                .toList();
        Path output = folder.resolve("output");
        Process process = ChildJvm.of(getClass())
                .withOptions("-Duser.home=" + folder)
                .withClassPath(classPath)
                .process(lines)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(process.waitFor(2, TimeUnit.MINUTES)).isTrue();
        } finally {
            process.destroyForcibly();
        }
        return Files.readString(output, StandardCharsets.ISO_8859_1);
    }
}
