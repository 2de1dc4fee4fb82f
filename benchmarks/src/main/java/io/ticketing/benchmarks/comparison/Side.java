package io.ticketing.benchmarks.comparison;

import java.io.IOException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** One of the services in a comparison, with its load. This class is not thread-safe. */
final class Side implements AutoCloseable {
    private final ComparedLocks locks;
    private final List<ProcessHandle> nodes;
    private final Map<ThreadKind, ContendedLoad> loads = new EnumMap<>(ThreadKind.class);

    private Side(ComparedLocks locks, List<ProcessHandle> nodes) {
        this.locks = locks;
        this.nodes = nodes;
    }

    /** Starts a service. */
    @FunctionalInterface
    interface Starter {
        ComparedLocks open() throws IOException, InterruptedException;
    }

    static Side of(Starter starter) throws IOException, InterruptedException {
        List<ProcessHandle> before = ProcessHandle.current().children().toList();
        ComparedLocks locks = starter.open();
        return new Side(
                locks,
                ProcessHandle.current()
                        .children()
                        .filter(process -> !before.contains(process))
                        .flatMap(Side::withWorkers)
                        .toList());
    }

    /** The only child of a Ticketing server is its monitor, which comes and goes, and uses only idle time. */
    private static Stream<ProcessHandle> withWorkers(ProcessHandle server) {
        boolean isOurs = server.info().commandLine().orElse("").contains("-Dticketing.launcher=");
        return Stream.concat(Stream.of(server), isOurs ? Stream.empty() : server.descendants());
    }

    String name() {
        return locks.name();
    }

    Round run(LoadShape shape, ThreadKind threads, Duration length) throws InterruptedException {
        ContendedLoad load = loads.computeIfAbsent(threads, kind -> new ContendedLoad(locks, kind, System::nanoTime));
        List<ProcessHandle> client = List.of(ProcessHandle.current());
        double nodesBefore = microsOf(nodes);
        double clientBefore = microsOf(client);
        ContendedLoad.Result result = load.run(shape, length);
        return new Round(
                result.opsPerSecond(),
                result.millisAt(50),
                result.millisAt(99),
                (microsOf(nodes) - nodesBefore) / result.operations(),
                (microsOf(client) - clientBefore) / result.operations());
    }

    private static double microsOf(List<ProcessHandle> processes) {
        return processes.stream()
                        .map(process -> process.info()
                                .totalCpuDuration()
                                .orElseThrow(() -> new IllegalStateException("Process " + process + " has ended.")))
                        .mapToLong(Duration::toNanos)
                        .sum()
                / 1e3;
    }

    @Override
    public void close() {
        loads.values().forEach(ContendedLoad::close);
        locks.close();
    }
}
