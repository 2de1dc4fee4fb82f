package io.ticketing.installer;

import io.ticketing.app.operations.platform.process.JvmOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Writes the JVM options into the configurations of jpackage's launchers, which the .dmg and the .msi use. The only
 * argument is jpackage's output directory.
 */
final class NativeLaunchers {
    /** The configuration of the launcher that only opens the console, which exists on Windows. */
    private static final String CONSOLE_LAUNCHER = "Ticketing Console.cfg";

    private NativeLaunchers() {}

    public static void main(String[] arguments) throws IOException {
        for (Path launcher : configurations(Path.of(arguments[0]))) {
            List<String> options = new ArrayList<>(JvmOptions.section("all"));
            if (launcher.endsWith(CONSOLE_LAUNCHER)) {
                options.addAll(JvmOptions.section("console"));
            }
            options.add("-Djava.library.path=$APPDIR");
            addOptions(launcher, options);
        }
    }

    /** The layout that jpackage writes differs between operating systems, but the folder is always called "app". */
    private static List<Path> configurations(Path directory) throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            return all.filter(file -> file.toString().endsWith(".cfg"))
                    .filter(file -> file.endsWith("app/" + file.getFileName()))
                    .toList();
        }
    }

    /**
     * Adds JVM options to a launcher's configuration. The launcher ignores them outside the section for JVM options,
     * which is not the last section if the launcher has default arguments.
     */
    private static void addOptions(Path launcher, List<String> options) throws IOException {
        List<String> lines = new ArrayList<>(Files.readAllLines(launcher));
        int header = lines.indexOf("[JavaOptions]");
        if (header < 0) {
            throw new IOException(launcher + " has no section for JVM options.");
        }
        lines.addAll(
                header + 1,
                options.stream().map(option -> "java-options=" + option).toList());
        Files.write(launcher, lines);
    }
}
