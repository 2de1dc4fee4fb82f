package io.ticketing.benchmarks.comparison;

import java.io.IOException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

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

    /**
     * One run of the load.
     *
     * @param nodesMicros the processor time per operation of all nodes together
     * @param clientMicros the processor time per operation of this process, which generates the load
     */
    record Round(ContendedLoad.Result load, double nodesMicros, double clientMicros) {
        double opsPerSecond() {
            return load.opsPerSecond();
        }

        double p99Millis() {
            return load.millisAt(99);
        }

        double micros() {
            return nodesMicros + clientMicros;
        }

        @Override
        public String toString() {
            return String.format(
                    Locale.ROOT,
                    "%s; processor time per operation %.1f µs: servers %.1f, client %.1f",
                    load,
                    micros(),
                    nodesMicros,
                    clientMicros);
        }
    }

    static Side of(Starter starter) throws IOException, InterruptedException {
        List<ProcessHandle> before = ProcessHandle.current().descendants().toList();
        ComparedLocks locks = starter.open();
        return new Side(
                locks,
                ProcessHandle.current()
                        .descendants()
                        .filter(process -> !before.contains(process))
                        .toList());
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
                result,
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
