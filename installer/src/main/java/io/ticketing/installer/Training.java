package io.ticketing.installer;

import io.ticketing.app.rehearsal.CommandsRehearsal;
import io.ticketing.app.rehearsal.Rehearsal;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Runs the program's rehearsal from a program folder, keeps what it loaded and how it ran in a cache beside the jars, and has the program
 * start with that. Without a display the demo in it is in the terminal, and windows open no quicker. On Linux the short commands get
 * a cache of their own. Arguments: the folder that jpackage wrote into, and the checkout.
 */
final class Training {
    private static final String CACHE = "ticketing.aot";
    /** A cache that does not fit, such as after a jar was exchanged, is left unused without a word. */
    private static final String QUIET = "-Xlog:aot*=off,cds*=off";

    private static final Set<String> FOLDERS_OF_THE_USER =
            Set.of("XDG_CONFIG_HOME", "XDG_STATE_HOME", "APPDATA", "LOCALAPPDATA");

    private final Path runtime;
    private final Path app;

    private Training(Path runtime, Path app) {
        this.runtime = runtime;
        this.app = app;
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        Path folder = Path.of(arguments[0]);
        Training training = new Training(parent(folder, "release"), parent(folder, "ticketing.cfg"));
        training.rehearse(Rehearsal.class, CACHE);
        if (Platform.current().system() == Platform.OperatingSystem.LINUX) {
            Path checkout = Path.of(arguments[1]);
            Path options =
                    Files.copy(checkout.resolve(".mvn/short-commands.jvm"), training.app.resolve("short-commands.jvm"));
            training.rehearse(CommandsRehearsal.class, "short-commands.aot", "@" + options);
            LinuxLauncher.install(checkout, folder.resolve("ticketing"), training.options());
        } else {
            training.configureLaunchers();
        }
    }

    /** Where they stand is for each system to say. */
    private static Path parent(Path folder, String file) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.filter(path -> path.endsWith(file))
                    .map(path -> path.resolveSibling("."))
                    .findFirst()
                    .orElseThrow(() -> new IOException("There is no " + file + " in " + folder + "."))
                    .normalize();
        }
    }

    /** It finds and leaves no settings. */
    private void rehearse(Class<?> main, String cache, String... moreOptions) throws IOException, InterruptedException {
        ProcessBuilder rehearsal = new ProcessBuilder(command(main, cache, moreOptions))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD);
        rehearsal
                .environment()
                .keySet()
                .removeIf(name -> FOLDERS_OF_THE_USER.contains(name) || name.startsWith("TICKETING_"));
        int code = rehearsal.start().waitFor();
        if (code != 0 || !Files.exists(app.resolve(cache))) {
            throw new IOException(
                    "The rehearsal ended with " + code + " and left no " + cache + ", so starts would be slow.");
        }
    }

    private void configureLaunchers() throws IOException {
        String options = "java-options=-XX:AOTCache=$APPDIR/" + CACHE + "\njava-options=" + QUIET + "\n";
        for (Path launcher : configurations()) {
            Files.writeString(launcher, options, StandardOpenOption.APPEND);
        }
    }

    /** One for each launcher. */
    private List<Path> configurations() throws IOException {
        try (Stream<Path> files = Files.list(app)) {
            return files.filter(file -> file.toString().endsWith(".cfg")).toList();
        }
    }

    private List<String> command(Class<?> main, String cache, String... moreOptions) throws IOException {
        List<String> command = new ArrayList<>();
        command.add(runtime.resolve("bin").resolve("java").toString());
        options().forEach(option -> command.add(option.replace("$APPDIR", app.toString())));
        command.addAll(List.of(moreOptions));
        command.add("-XX:AOTCacheOutput=" + app.resolve(cache));
        command.add("-Duser.home=" + Files.createTempDirectory("ticketing"));
        command.add(main.getName());
        return command;
    }

    /** Of Java, with the class path, and {@code $APPDIR} for the folder of the jars. */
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
