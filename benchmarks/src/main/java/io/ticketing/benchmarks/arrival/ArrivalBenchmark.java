package io.ticketing.benchmarks.arrival;

import io.ticketing.app.cli.servers.MonitorSupervisor;
import io.ticketing.observer.proto.Judge;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Measures how soon a monitor, {@code diagnose} and the console know of a hang that began before they started, on a server
 * that has only its built-in monitor. It then measures a {@link Handover}. Run it with {@code ./bench arrival}.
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
        Handover.measure(builds.getFirst().launcher());
        deleteWork();
    }

    private static void measure(int locksPerSecond, List<Build> builds) throws Exception {
        System.out.printf("%,d locks a second%n", locksPerSecond);
        try (HungServer server = HungServer.start(locksPerSecond)) {
            PastMonitor.watch(server);
            long startNanos = System.nanoTime();
            try (MonitorSupervisor _ =
                    MonitorSupervisor.start(server.config().settings(), server.server()::monitorSite)) {
                var _ = server.await(
                        state -> state.journal()
                                .judge()
                                .filter(Judge::getDiagnosing)
                                .isPresent(),
                        "got no diagnosis from its monitor");
                System.out.printf(
                        "  the built-in monitor wrote its first diagnosis after %.1f s%n",
                        (System.nanoTime() - startNanos) / 1e9);
                for (Build build : builds) {
                    System.out.printf("  %s, %d s into the hang%n", build.name(), server.hangSeconds());
                    new Arrival(build, server.target()).measureReaders();
                }
                // An operator's monitor displaces the built-in one, so it comes last.
                for (Build build : builds) {
                    new Arrival(build, server.target()).measureMonitor(server);
                }
            }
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
