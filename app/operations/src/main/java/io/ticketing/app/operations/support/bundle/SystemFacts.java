package io.ticketing.app.operations.support.bundle;

import java.io.File;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryUsage;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Describes this program, its JVM and its machine for the support bundle. */
final class SystemFacts {
    private static final List<String> OURS = List.of("TICKETING_", "cluster_", "socket_", "server_port", "debug_mode");
    private static final List<String> OF_THE_SYSTEM = List.of(
            "LANG", "LC_ALL", "DISPLAY", "WAYLAND_DISPLAY", "XDG_SESSION_TYPE", "TERM", "NO_COLOR", "JAVA_HOME");
    private static final long BYTES_PER_MB = 1024 * 1024;

    private SystemFacts() {}

    static String about(String version, Instant now) {
        Runtime runtime = Runtime.getRuntime();
        return lines(
                "ticketing " + version,
                "created " + now,
                "java " + System.getProperty("java.vm.name") + " " + System.getProperty("java.vm.version"),
                "system " + System.getProperty("os.name") + " " + System.getProperty("os.version") + " "
                        + System.getProperty("os.arch"),
                "processors " + runtime.availableProcessors(),
                "maximum heap " + runtime.maxMemory() / BYTES_PER_MB + " MB",
                "charset " + System.getProperty("native.encoding") + ", locale " + Locale.getDefault() + ", zone "
                        + ZoneId.systemDefault());
    }

    static String jvm() {
        MemoryUsage heap = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage();
        String collectors = ManagementFactory.getGarbageCollectorMXBeans().stream()
                .map(one ->
                        one.getName() + " " + one.getCollectionCount() + " times, " + one.getCollectionTime() + " ms")
                .collect(Collectors.joining("; "));
        return lines(
                "flags " + String.join(" ", ManagementFactory.getRuntimeMXBean().getInputArguments()),
                "heap " + heap.getUsed() / BYTES_PER_MB + " MB used of " + heap.getCommitted() / BYTES_PER_MB + " MB",
                "threads " + ManagementFactory.getThreadMXBean().getThreadCount(),
                "collectors " + collectors);
    }

    /** Lists the class path by file name only, because the directories could reveal the user's name. */
    static String libraries() {
        return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(Path::of)
                .map(path -> String.valueOf(path.getFileName()))
                .sorted(Comparator.naturalOrder())
                .collect(Collectors.joining("\n", "", "\n"));
    }

    /** Lists only the environment variables that affect this program. */
    static String environment(Map<String, String> environment) {
        return new TreeMap<>(environment)
                .entrySet().stream()
                        .filter(entry -> isOurs(entry.getKey()))
                        .map(entry -> entry.getKey() + "="
                                + (SecretScrubber.isSecret(entry.getKey()) ? SecretScrubber.REMOVED : entry.getValue()))
                        .collect(Collectors.joining("\n", "", "\n"));
    }

    private static boolean isOurs(String name) {
        return OF_THE_SYSTEM.contains(name) || OURS.stream().anyMatch(name::startsWith);
    }

    private static String lines(String... lines) {
        return String.join("\n", lines) + "\n";
    }
}
