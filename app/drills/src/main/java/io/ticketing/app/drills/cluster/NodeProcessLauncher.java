package io.ticketing.app.drills.cluster;

import io.ticketing.app.operations.platform.process.JvmOptions;
import io.ticketing.server.config.ServerSettings;
import io.ticketing.server.config.Setting;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds the command that runs this program in a child process, with the same JVM and class path. The child inherits
 * the JVM flags and the environment, except for the entries listed in {@link #UNINHERITED_FLAGS} and
 * {@link #NOT_INHERITED}.
 */
final class NodeProcessLauncher {
    /** The main class is given by name, because the module that contains it depends on this module. */
    private static final String MAIN_CLASS = "io.ticketing.app.boot.Main";

    /** The prefixes of the JVM flags that only one process can use: agents, debugger and JMX ports, and caches that a user has Java write. */
    private static final List<String> UNINHERITED_FLAGS = List.of(
            "-agentlib:",
            "-agentpath:",
            "-javaagent:",
            "-Xrunjdwp",
            "-Dcom.sun.management.jmxremote",
            "-Djpackage.",
            "-XX:AOTCacheOutput=",
            "-XX:+AutoCreateSharedArchive");

    /** The flags in these variables are among the parent's flags, and would otherwise reach the child unfiltered. */
    private static final Set<String> FLAG_VARIABLES = Set.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

    /** The environment variables that would give the child a different server configuration than intended. */
    static final Set<String> NOT_INHERITED = Stream.of(
                    ServerSettings.SELF,
                    ServerSettings.PEERS,
                    ServerSettings.HEARTBEAT,
                    ServerSettings.ELECTION_TIMEOUT,
                    ServerSettings.BIND,
                    ServerSettings.PORT,
                    ServerSettings.RAFT_LISTEN,
                    ServerSettings.RAFT_VIA,
                    ServerSettings.DATA_DIRECTORY,
                    ServerSettings.CLIENT_TOKENS_DIRECTORY,
                    ServerSettings.CONSECUTIVE_TOKENS,
                    ServerSettings.HISTORY,
                    ServerSettings.METRICS)
            .map(Setting::variable)
            .collect(Collectors.toUnmodifiableSet());

    private NodeProcessLauncher() {}

    static ProcessBuilder with(List<String> arguments) {
        List<String> command = new ArrayList<>();
        command.add(java());
        command.addAll(flags(ManagementFactory.getRuntimeMXBean().getInputArguments()));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), MAIN_CLASS));
        command.addAll(arguments);
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().keySet().removeAll(NOT_INHERITED);
        builder.environment().keySet().removeAll(FLAG_VARIABLES);
        return builder;
    }

    /**
     * Locates the JVM through {@code java.home}, because the running executable may be a packaged launcher that accepts
     * no JVM flags.
     */
    private static String java() {
        return Path.of(System.getProperty("java.home"), "bin", "java").toString();
    }

    /**
     * Returns the JVM flags for a child process: those of every command, plus those of its parent that are safe to
     * inherit. The nodes of a console get a server's options and start-up cache instead of the console's.
     */
    static List<String> flags(List<String> ofParent) {
        List<String> ofConsole = JvmOptions.section("console");
        Stream<String> inherited = ofParent.stream()
                .filter(flag -> isInheritable(flag) && !ofConsole.contains(flag))
                .map(flag -> flag.replaceFirst("^(-XX:AOTCache=.*/)console\\.aot$", "$1server.aot"));
        return Stream.concat(JvmOptions.section("all").stream(), inherited)
                .distinct()
                .toList();
    }

    private static boolean isInheritable(String flag) {
        return UNINHERITED_FLAGS.stream().noneMatch(flag::startsWith);
    }
}
