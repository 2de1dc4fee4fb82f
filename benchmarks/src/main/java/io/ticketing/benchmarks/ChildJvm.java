package io.ticketing.benchmarks;

import io.ticketing.server.config.ServerSettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Prepares child processes that run with this process's JDK and class path. */
public final class ChildJvm {
    /** These options keep the JVM from printing warnings about the native access of libraries. */
    private static final List<String> QUIET_OPTIONS =
            List.of("--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow");

    private ChildJvm() {}

    /** Returns a builder for a JVM that runs the main class with these JVM options and arguments. */
    public static ProcessBuilder of(List<String> options, Class<?> main, String... arguments) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(QUIET_OPTIONS);
        command.addAll(options);
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command);
        // These children are compared with minimal servers and proxies, which watch nothing either.
        builder.environment().put(ServerSettings.MONITOR.variable(), "off");
        return builder;
    }
}
