package io.ticketing.installer;

import io.ticketing.app.boot.rehearsal.CommandsRehearsal;
import io.ticketing.app.boot.rehearsal.Rehearsal;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Creates the AOT cache that makes a packaged program start faster. It runs a training workload ({@link Rehearsal})
 * with the package's own runtime, stores the cache next to the jars, and configures the launchers to use it. On Linux
 * the short-lived CLI commands get a separate cache.
 *
 * <p>Without a display, the training run shows the demo in the terminal, so the cache does not speed up the console.
 * The arguments are jpackage's output directory and the checkout.
 */
final class Training {
    private static final String CACHE = "ticketing.aot";

    /** The configuration of the launcher that only opens the console, which exists on Windows. */
    private static final String CONSOLE_LAUNCHER = "Ticketing Console.cfg";

    /** With this option the JVM silently ignores a cache that does not match, for example after a jar was replaced. */
    private static final String QUIET = "-Xlog:aot*=off,cds*=off";

    private static final Set<String> USER_DIRECTORY_VARIABLES =
            Set.of("XDG_CONFIG_HOME", "XDG_STATE_HOME", "APPDATA", "LOCALAPPDATA");

    private final Path runtime;
    private final Path app;

    private Training(Path runtime, Path app) {
        this.runtime = runtime;
        this.app = app;
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        Path directory = Path.of(arguments[0]);
        Training training = new Training(
                directoryContaining(directory, "release"), directoryContaining(directory, "ticketing.cfg"));
        Path checkout = Path.of(arguments[1]);
        Path consoleOptions = checkout.resolve(".mvn/console.jvm");
        List<String> cacheOptions = JvmOptions.ifAcceptedBy(training.java(), checkout.resolve(".mvn/cache.jvm"));
        training.rehearse(Rehearsal.class, CACHE);
        if (Platform.current().system() == Platform.OperatingSystem.LINUX) {
            Files.copy(consoleOptions, training.app.resolve("console.jvm"));
            Path options =
                    Files.copy(checkout.resolve(".mvn/short-commands.jvm"), training.app.resolve("short-commands.jvm"));
            training.rehearse(CommandsRehearsal.class, "short-commands.aot", "@" + options);
            LinuxLauncher.install(
                    checkout,
                    directory.resolve("ticketing"),
                    Stream.concat(cacheOptions.stream(), training.options().stream())
                            .toList());
        } else {
            training.configureLaunchers(cacheOptions, JvmOptions.in(consoleOptions));
        }
    }

    /**
     * Finds the directory that contains this file. The layout that jpackage writes differs between operating systems.
     */
    private static Path directoryContaining(Path directory, String file) throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            return all.filter(path -> path.endsWith(file))
                    .map(path -> path.resolveSibling("."))
                    .findFirst()
                    .orElseThrow(() -> new IOException("There is no " + file + " in " + directory + "."))
                    .normalize();
        }
    }

    /**
     * Runs the program that trains the AOT cache, with an empty home directory so that it neither reads nor changes the
     * user's settings.
     */
    private void rehearse(Class<?> main, String cache, String... moreOptions) throws IOException, InterruptedException {
        ProcessBuilder rehearsal = new ProcessBuilder(command(main, cache, moreOptions));
        rehearsal
                .environment()
                .keySet()
                .removeIf(name -> USER_DIRECTORY_VARIABLES.contains(name) || name.startsWith("TICKETING_"));
        // The demo's hints and the JVM's own notes would look like problems of the build.
        QuietProcess.create(app.resolve(cache), rehearsal);
    }

    private void configureLaunchers(List<String> cacheOptions, List<String> consoleOptions) throws IOException {
        for (Path launcher : configurations()) {
            List<String> options = new ArrayList<>(List.of("-XX:AOTCache=$APPDIR/" + CACHE, QUIET));
            options.addAll(cacheOptions);
            if (launcher.endsWith(CONSOLE_LAUNCHER)) {
                options.addAll(consoleOptions);
            }
            addOptions(launcher, options);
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

    /** Returns the configuration file of each launcher. */
    private List<Path> configurations() throws IOException {
        try (Stream<Path> files = Files.list(app)) {
            return files.filter(file -> file.toString().endsWith(".cfg")).toList();
        }
    }

    private Path java() {
        return runtime.resolve("bin").resolve("java");
    }

    private List<String> command(Class<?> main, String cache, String... moreOptions) throws IOException {
        List<String> command = new ArrayList<>();
        command.add(java().toString());
        options().forEach(option -> command.add(option.replace("$APPDIR", app.toString())));
        command.addAll(List.of(moreOptions));
        command.add("-XX:AOTCacheOutput=" + app.resolve(cache));
        command.add("-Duser.home=" + Files.createTempDirectory("ticketing"));
        command.add(main.getName());
        return command;
    }

    /**
     * Returns the JVM options, including the class path. In them, {@code $APPDIR} stands for the directory of the jars.
     */
    private List<String> options() throws IOException {
        List<String> config = Files.readAllLines(app.resolve("ticketing.cfg"));
        List<String> options = new ArrayList<>(values(config, "java-options="));
        options.addAll(List.of(QUIET, "-cp", String.join(File.pathSeparator, values(config, "app.classpath="))));
        return options;
    }

    private static List<String> values(List<String> config, String name) {
        return config.stream()
                .filter(line -> line.startsWith(name))
                .map(line -> line.substring(name.length()))
                .toList();
    }
}
