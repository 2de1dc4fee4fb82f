package io.ticketing.benchmarks.arrival;

import io.ticketing.app.operations.connection.Target;
import io.ticketing.benchmarks.ServerProcesses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Measures how soon a monitor, {@code diagnose} and the console know of a hang that began before they started. Run it with
 * {@code ./bench arrival}.
 *
 * <p>The arguments are the rates, separated by commas, and then the name and the launcher of each build, this clone's first.
 */
final class ArrivalBenchmark {
    static final Path WORK = Path.of("target/bench-arrival").toAbsolutePath();

    /** A monitor writes what it sees within this time. */
    private static final Duration SETTLING = Duration.ofSeconds(3);

    private ArrivalBenchmark() {}

    public static void main(String[] arguments) throws Exception {
        List<Build> builds = new ArrayList<>();
        for (int at = 1; at < arguments.length; at += 2) {
            builds.add(new Build(arguments[at], arguments[at + 1]));
        }
        Runtime.getRuntime()
                .addShutdownHook(
                        new Thread(() -> ProcessHandle.current().descendants().forEach(ProcessHandle::destroy)));
        for (String rate : arguments[0].split(",", -1)) {
            deleteWork();
            Files.createDirectories(WORK);
            measure(Integer.parseInt(rate), builds);
        }
        deleteWork();
    }

    private static void measure(int locksPerSecond, List<Build> builds) throws Exception {
        System.out.printf("%,d locks a second%n", locksPerSecond);
        try (HungServer server = HungServer.start(locksPerSecond)) {
            PastMonitor.watch(server);
            for (Build build : builds) {
                watchUntilNow(builds.getFirst(), server.target());
                System.out.printf("  %s, %d s into the hang%n", build.name(), server.hangSeconds());
                new Arrival(build, server.target()).measure();
            }
        }
    }

    /** Brings the journal up to the present, so that the next monitor finds what a restart would leave. */
    private static void watchUntilNow(Build clone, Target server) throws IOException, InterruptedException {
        try (RunningMonitor monitor = new RunningMonitor(clone, server)) {
            if (monitor.awaitSight().isEmpty()) {
                System.out.println("  MISSED: the monitor before the restart never saw the locks; see "
                        + ServerProcesses.LOG.getAbsolutePath());
            }
            Thread.sleep(SETTLING);
        }
    }

    private static void deleteWork() throws IOException {
        if (Files.exists(WORK)) {
            try (Stream<Path> files = Files.walk(WORK)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }
}
