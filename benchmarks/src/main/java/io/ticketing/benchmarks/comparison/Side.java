package io.ticketing.benchmarks.comparison;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * One of the two clusters in a comparison, with its load and the rounds that it has run. This class is not thread-safe.
 */
final class Side implements AutoCloseable {
    private final ComparedLocks locks;
    private final List<ProcessHandle> nodes;
    private final ContendedLoad load;
    private final List<Round> rounds = new ArrayList<>();

    private Side(ComparedLocks locks, List<ProcessHandle> nodes) {
        this.locks = locks;
        this.nodes = nodes;
        this.load = new ContendedLoad(locks, System::nanoTime);
    }

    /** Starts a cluster. */
    @FunctionalInterface
    interface ClusterStarter {
        ComparedLocks open() throws IOException, InterruptedException;
    }

    /**
     * One run of the load.
     *
     * @param nodesMicros the processor time per operation of all nodes together
     * @param clientMicros the processor time per operation of this process, which generates the load
     */
    record Round(ContendedLoad.Result load, double nodesMicros, double clientMicros) {
        double micros() {
            return nodesMicros + clientMicros;
        }

        @Override
        public String toString() {
            return String.format(
                    "%s; processor time per operation %.0f µs: nodes %.0f, client %.0f",
                    load, micros(), nodesMicros, clientMicros);
        }
    }

    static Side of(ClusterStarter starter) throws IOException, InterruptedException {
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

    /** Returns the rounds so far, oldest first, without the first {@code skipped} rounds. */
    List<Round> roundsAfter(int skipped) {
        return List.copyOf(rounds.subList(skipped, rounds.size()));
    }

    Speeds speeds() {
        return new Speeds(
                name(),
                rounds.stream().map(round -> round.load().opsPerSecond()).toList());
    }

    Round run(Duration length) throws InterruptedException {
        List<ProcessHandle> client = List.of(ProcessHandle.current());
        double nodesBefore = microsOf(nodes);
        double clientBefore = microsOf(client);
        ContendedLoad.Result result = load.run(length);
        Round round = new Round(
                result,
                (microsOf(nodes) - nodesBefore) / result.operations(),
                (microsOf(client) - clientBefore) / result.operations());
        rounds.add(round);
        return round;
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
        load.close();
        locks.close();
    }
}
