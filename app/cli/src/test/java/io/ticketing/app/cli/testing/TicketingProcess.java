package io.ticketing.app.cli.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.boot.Main;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;

/** Runs the command line in a separate process, so that a test can send signals to it. */
public final class TicketingProcess {
    private TicketingProcess() {}

    public static ProcessBuilder of(String... arguments) {
        return on(System.getProperty("java.class.path"), List.of(arguments));
    }

    /**
     * Runs the program from jars, as it ships. Loading a class from a directory would need a free file handle.
     *
     * @param jars the directory in which the jars are created at the first call
     */
    public static ProcessBuilder fromJars(Path jars, List<String> arguments) {
        String[] entries = System.getProperty("java.class.path").split(File.pathSeparator, -1);
        for (int i = 0; i < entries.length; i++) {
            if (!entries[i].isEmpty() && Files.isDirectory(Path.of(entries[i]))) {
                entries[i] = pack(entries[i], jars.resolve(i + ".jar"));
            }
        }
        return on(String.join(File.pathSeparator, entries), arguments);
    }

    private static String pack(String classes, Path jar) {
        if (Files.notExists(jar)) {
            ToolProvider tool = ToolProvider.findFirst("jar").orElseThrow();
            assertThat(tool.run(System.out, System.err, "c0f", jar.toString(), "-C", classes, "."))
                    .isZero();
        }
        return jar.toString();
    }

    private static ProcessBuilder on(String classPath, List<String> arguments) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                classPath,
                Main.class.getName()));
        command.addAll(arguments);
        return new ProcessBuilder(command);
    }
}
