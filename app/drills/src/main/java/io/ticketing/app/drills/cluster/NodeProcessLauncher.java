package io.ticketing.app.drills.cluster;

import io.ticketing.app.operations.platform.process.JvmOptions;
import io.ticketing.app.operations.platform.process.OwnProgram;
import io.ticketing.server.config.ServerSettings;
import io.ticketing.server.config.Setting;
import java.lang.management.ManagementFactory;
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

    /** A test cluster has no built-in monitor, unless its arguments turn that on. */
    static ProcessBuilder with(List<String> arguments) {
        ProcessBuilder builder =
                OwnProgram.with(flags(ManagementFactory.getRuntimeMXBean().getInputArguments()), arguments);
        builder.environment().keySet().removeAll(NOT_INHERITED);
        builder.environment().put(ServerSettings.MONITOR.variable(), "off");
        return builder;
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
