package io.ticketing.comparison;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

/**
 * One cluster of a comparison, with what its work costs.
 *
 * @param nodes the processes that it started
 */
record Side(ComparedLocks locks, List<ProcessHandle> nodes) implements AutoCloseable {
    /** Starts a cluster. */
    @FunctionalInterface
    interface Opening {
        ComparedLocks open() throws IOException, InterruptedException;
    }

    /**
     * One run of the load.
     *
     * @param nodesMicros processor time for an operation, of all nodes together
     * @param clientMicros the same of this process, which makes the load
     */
    record Round(ContendedLoad.Result load, double nodesMicros, double clientMicros) {
        double micros() {
            return nodesMicros + clientMicros;
        }

        @Override
        public String toString() {
            return String.format(
                    "%s; processor time for an operation %.0f µs: nodes %.0f, client %.0f",
                    load, micros(), nodesMicros, clientMicros);
        }
    }

    static Side of(Opening opening) throws IOException, InterruptedException {
        List<ProcessHandle> before = ProcessHandle.current().descendants().toList();
        ComparedLocks locks = opening.open();
        return new Side(
                locks,
                ProcessHandle.current()
                        .descendants()
                        .filter(process -> !before.contains(process))
                        .toList());
    }

    Round run() throws InterruptedException {
        List<ProcessHandle> client = List.of(ProcessHandle.current());
        double nodesBefore = microsOf(nodes);
        double clientBefore = microsOf(client);
        ContendedLoad.Result load = ContendedLoad.run(locks);
        return new Round(
                load,
                (microsOf(nodes) - nodesBefore) / ContendedLoad.OPERATIONS,
                (microsOf(client) - clientBefore) / ContendedLoad.OPERATIONS);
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
        locks.close();
    }
}
