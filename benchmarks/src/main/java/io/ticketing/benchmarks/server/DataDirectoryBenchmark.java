package io.ticketing.benchmarks.server;

import io.ticketing.benchmarks.ServerProcesses;
import io.ticketing.protocol.HostPort;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Compares a single server that has a data directory with one that keeps its locks in memory. Run it with
 * {@code ./bench data-dir}.
 */
final class DataDirectoryBenchmark {
    private static final String WIRE = "0.4";
    private static final int KEYS = 32;
    private static final int WARM_UP_ROUNDS = 15;
    private static final int ROUNDS = 15;

    private DataDirectoryBenchmark() {}

    public static void main(String[] arguments) throws Exception {
        // The system's temporary directory is often in memory, where a sync costs nothing.
        Path data = Files.createTempDirectory(Path.of("target"), "bench-data-");
        List<Workload.Result> inMemory = new ArrayList<>();
        List<Workload.Result> onDisk = new ArrayList<>();
        Ratios ratios = new Ratios();
        try (ServerProcesses servers = new ServerProcesses()) {
            HostPort plain = servers.startServer(WIRE, "--observer", "off");
            HostPort durable = servers.startServer(WIRE, "--observer", "off", "--data-dir", data.toString());
            for (int round = -WARM_UP_ROUNDS; round < ROUNDS; round++) {
                Workload.Result without = Workload.run(plain, KEYS, true);
                Workload.Result with = Workload.run(durable, KEYS, true);
                if (round >= 0) {
                    inMemory.add(without);
                    onDisk.add(with);
                    ratios.add(with.opsPerSecond(), without.opsPerSecond());
                }
            }
        }
        System.out.printf("64 tasks on %d keys, median of %d rounds%n", KEYS, ROUNDS);
        System.out.println("in memory:             " + median(inMemory));
        System.out.println("with a data directory: " + median(onDisk));
        System.out.println("ratio: " + ratios);
    }

    private static Workload.Result median(List<Workload.Result> results) {
        return results.stream()
                .sorted(Comparator.comparingDouble(Workload.Result::opsPerSecond))
                .toList()
                .get(results.size() / 2);
    }
}
