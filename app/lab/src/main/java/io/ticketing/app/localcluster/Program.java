package io.ticketing.app.localcluster;

import io.ticketing.server.config.ServerSettings;
import io.ticketing.server.config.Setting;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** This program, to be run once more as another process: the same Java with the same flags, and the same classes. */
final class Program {
    /** By its name, since the command line is built on this module. */
    private static final String MAIN_CLASS = "io.ticketing.app.boot.Main";

    private static final List<String> NEEDED_FLAGS =
            List.of("--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow");

    /** What is for one process only: a debugger's or an agent's port, the writing of an archive, and a console's late compiling. */
    private static final List<String> FLAGS_OF_ONE = List.of(
            "-agentlib:",
            "-agentpath:",
            "-javaagent:",
            "-Xrunjdwp",
            "-Dcom.sun.management.jmxremote",
            "-Djpackage.",
            "-XX:-AOTReplayTraining",
            "-XX:CompileThresholdScaling=",
            "-XX:AOTCacheOutput=",
            "-XX:+AutoCreateSharedArchive");

    /** What would make the child another server than the one that is meant. */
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
                    ServerSettings.HISTORY,
                    ServerSettings.METRICS)
            .map(Setting::variable)
            .collect(Collectors.toUnmodifiableSet());

    private Program() {}

    static ProcessBuilder with(List<String> arguments) {
        List<String> command = new ArrayList<>();
        command.add(java());
        command.addAll(flags(ManagementFactory.getRuntimeMXBean().getInputArguments()));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), MAIN_CLASS));
        command.addAll(arguments);
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().keySet().removeAll(NOT_INHERITED);
        return builder;
    }

    /** By its home: the running process may be a packaged launcher, which takes no flags of Java. */
    private static String java() {
        return Path.of(System.getProperty("java.home"), "bin", "java").toString();
    }

    /** What a child gets of its parent's flags. */
    static List<String> flags(List<String> ofParent) {
        return Stream.concat(NEEDED_FLAGS.stream(), ofParent.stream().filter(Program::isForMany))
                .distinct()
                .toList();
    }

    private static boolean isForMany(String flag) {
        return FLAGS_OF_ONE.stream().noneMatch(flag::startsWith);
    }
}
