package io.ticketing.benchmarks.arrival;

import io.ticketing.app.operations.analysis.findings.stored.StoredDiagnosis;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
                watchUntilNow(builds.getFirst(), server);
                System.out.printf("  %s, %d s into the hang%n", build.name(), server.hangSeconds());
                new Arrival(build, server.target()).measure();
            }
        }
    }

    /** Brings the journal up to the present, so that the next monitor finds what a restart would leave. */
    private static void watchUntilNow(Build clone, HungServer server) throws IOException, InterruptedException {
        long startNanos = System.nanoTime();
        try (RunningMonitor _ = new RunningMonitor(clone, server.target())) {
            var _ = server.await(
                    state -> StoredDiagnosis.of(state.journal())
                            .filter(stored -> stored.atNanos() > startNanos)
                            .isPresent(),
                    "got no diagnosis from the monitor");
            System.out.printf(
                    "  a new monitor wrote its first diagnosis after %.1f s%n", (System.nanoTime() - startNanos) / 1e9);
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
