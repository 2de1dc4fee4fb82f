package io.ticketing.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The program as it was first released, compiled from git once, against today's libraries, resources and generated observer messages. */
final class FirstRelease {
    private static final String COMMIT = "3d6951a";
    private static final List<String> SOURCES =
            List.of("protocol-client/src/main/java", "server/src/main/java", "app/src/main/java");

    private FirstRelease() {}

    /** Builds it in this directory unless that was done; skips the test where the clone lacks the commit. */
    static String classPath(Path directory) throws IOException, InterruptedException {
        Path classes = directory.resolve("classes");
        String today = System.getProperty("java.class.path");
        if (Files.notExists(classes)) {
            unpack(directory);
            List<String> javac = new ArrayList<>(List.of(
                    System.getProperty("java.home") + "/bin/javac",
                    "-J-XX:TieredStopAtLevel=1",
                    "-proc:none",
                    "-nowarn",
                    "-parameters",
                    "-cp",
                    today,
                    "-d",
                    "compiled"));
            try (Stream<Path> files = Files.walk(directory)) {
                files.map(file -> directory.relativize(file).toString())
                        .filter(file -> file.endsWith(".java"))
                        .forEach(javac::add);
            }
            run(directory, javac);
            Files.move(directory.resolve("compiled"), classes);
        }
        return classes + File.pathSeparator + today;
    }

    private static void unpack(Path directory) throws IOException, InterruptedException {
        ManualShell.assumeInstalled("git");
        ManualShell.assume(
                new ProcessBuilder("git", "cat-file", "-e", COMMIT).start().waitFor() == 0,
                "This clone lacks commit " + COMMIT + ", the first release; \"git fetch --unshallow\" brings it.");
        String archive = directory.resolve("sources.tar").toString();
        run(
                Path.of(".."),
                Stream.concat(Stream.of("git", "archive", "-o", archive, COMMIT), SOURCES.stream())
                        .toList());
        run(directory, List.of("tar", "-xf", archive));
    }

    private static void run(Path directory, List<String> command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        String printed = process.inputReader().readAllAsString();
        assertThat(process.waitFor()).as(printed).isZero();
    }
}
