package io.ticketing.benchmarks.arrival;

import io.ticketing.app.boot.Main;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.benchmarks.ServerProcesses;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A version of the program that is started through its launcher, each time as a user with an empty home folder. */
record Build(String name, String launcher) {
    /** How long anything may take before it counts as a miss. */
    static final Duration PATIENCE = Duration.ofMinutes(2);

    /** A command that has ended, or was ended because it took too long. */
    record Run(boolean hasEnded, int exitCode, double seconds, String output) {}

    Run run(Target server, String... arguments) throws IOException, InterruptedException {
        Path output = Files.createTempFile(ArrivalBenchmark.WORK, "output", ".txt");
        ProcessBuilder command = process(commandLine(server, arguments)).redirectOutput(output.toFile());
        long startNanos = System.nanoTime();
        Process process = command.start();
        boolean hasEnded = process.waitFor(PATIENCE);
        double seconds = (System.nanoTime() - startNanos) / 1e9;
        return new Run(hasEnded, process.destroyForcibly().waitFor(), seconds, Files.readString(output));
    }

    Process start(Target server, String... arguments) throws IOException {
        return process(commandLine(server, arguments))
                .redirectOutput(ProcessBuilder.Redirect.appendTo(ServerProcesses.LOG))
                .start();
    }

    /** Starts the console inside a {@link WindowProbe}, with the jars, options and start-up cache that the launcher chooses. */
    Process startProbedConsole(Target server) throws IOException, InterruptedException {
        List<String> java = javaCommandOf(start(server, "console"));
        int classPath = java.indexOf("-cp") + 1;
        String probe = WindowProbe.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .getPath();
        java.set(classPath, java.get(classPath) + File.pathSeparator + probe);
        java.set(java.indexOf(Main.class.getName()), WindowProbe.class.getName());
        return process(java).start();
    }

    /** Waits until the launcher has replaced itself with Java, which is then ended. This needs Linux. */
    private List<String> javaCommandOf(Process launched) throws IOException, InterruptedException {
        try {
            while (!launched.waitFor(Duration.ofMillis(10))) {
                List<String> words = List.of(Files.readString(Path.of("/proc/" + launched.pid() + "/cmdline"))
                        .split("\0"));
                if (words.contains(Main.class.getName())) {
                    return new ArrayList<>(words);
                }
            }
            throw new IOException(launcher + " did not start Java; see " + ServerProcesses.LOG.getAbsolutePath());
        } finally {
            launched.destroyForcibly().waitFor();
        }
    }

    private List<String> commandLine(Target server, String... arguments) {
        List<String> command = new ArrayList<>(List.of(launcher));
        command.addAll(List.of(arguments));
        command.addAll(List.of("--server=" + server.client(), "--observer=" + server.observer()));
        return command;
    }

    private static ProcessBuilder process(List<String> command) throws IOException {
        String home = Files.createTempDirectory(ArrivalBenchmark.WORK, "home").toString();
        ProcessBuilder process =
                new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.appendTo(ServerProcesses.LOG));
        process.environment().put("XDG_CONFIG_HOME", home);
        process.environment().put("XDG_STATE_HOME", home);
        process.environment().put("LC_ALL", "C.UTF-8");
        return process;
    }
}
