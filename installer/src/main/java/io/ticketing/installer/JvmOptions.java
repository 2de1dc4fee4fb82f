package io.ticketing.installer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Reads the checkout's files of JVM options, for launchers that cannot refer to such a file. */
final class JvmOptions {
    private JvmOptions() {}

    static List<String> in(Path file) throws IOException {
        return Files.readAllLines(file).stream()
                .filter(line -> line.startsWith("-"))
                .toList();
    }

    /** Returns the file's options, or none if this Java refuses to start with them. */
    static List<String> ifAcceptedBy(Path java, Path file) throws IOException, InterruptedException {
        List<String> options = in(file);
        Process trial = new ProcessBuilder(java.toString(), "@" + file, "-version")
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        if (trial.waitFor() != 0) {
            System.err.println("package: this Java refuses the options in " + file + ", so they are left out.");
            return List.of();
        }
        return options;
    }
}
