package io.ticketing.benchmarks.comparison;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Compares three Ticketing nodes with Hazelcast, with etcd, and with the floor that the disk and the network set. The
 * arguments are Ticketing's launcher, the etcd server and, optionally, the number of measured rounds. Run it with
 * {@code ./bench cluster}.
 */
final class ClusterComparison {
    static final Duration FIRST_ROUND_LENGTH = Duration.ofSeconds(2);
    static final Duration LATER_ROUND_LENGTH = Duration.ofSeconds(1);

    private ClusterComparison() {}

    public static void main(String[] arguments) throws Exception {
        System.exit(compare(arguments[0], arguments[1], Comparison.roundsIn(arguments, 2)));
    }

    private static int compare(String launcher, String etcd, int rounds) throws IOException, InterruptedException {
        Path directory = Comparison.newDirectory();
        try (Comparison comparison = new Comparison()) {
            String ours = comparison.add(
                    () -> TicketingLocks.launched("Ticketing, 3 nodes, synced to disk", launcher, 0, directory));
            List<String> peers = List.of(
                    comparison.add(HazelcastLocks::open),
                    comparison.add(() -> EtcdLocks.open(etcd, directory)),
                    comparison.add(() -> TicketingLocks.floor(directory)));

            ComparisonReport report = new ComparisonReport(
                    comparison.run(FIRST_ROUND_LENGTH, LATER_ROUND_LENGTH, rounds), System.out::println);
            report.printMedians();
            peers.forEach(peer -> report.printRatios(ours, List.of(peer)));
            report.printFirstRound(ours);
            report.saveChart(Path.of("target", "cluster-comparison.svg"), List.of(ours));
            return report.exitCode();
        }
    }
}
