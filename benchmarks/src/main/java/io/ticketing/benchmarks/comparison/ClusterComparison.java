package io.ticketing.benchmarks.comparison;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Compares three Ticketing nodes with another service's cluster, and with the floor that the disk and the network set.
 * The optional arguments are that service and the number of measured rounds. Run it with {@code ./bench cluster}.
 */
final class ClusterComparison {
    private static final List<String> SERVICES = List.of("hazelcast", "zookeeper", "etcd");
    private static final Duration ROUND_LENGTH = Duration.ofSeconds(4);

    private ClusterComparison() {}

    public static void main(String[] arguments) throws Exception {
        String service = arguments.length > 0 ? arguments[0] : SERVICES.getFirst();
        if (!SERVICES.contains(service)) {
            System.err.println("bench: name one of " + String.join(", ", SERVICES) + ".");
            System.exit(2);
        }
        System.exit(compare(service, Comparison.roundsIn(arguments, 1)));
    }

    private static int compare(String service, int rounds) throws IOException, InterruptedException {
        Path directory = Comparison.newDirectory();
        try (Comparison comparison = new Comparison()) {
            String ours = comparison.add(() -> TicketingLocks.cluster(directory));
            String theirs = comparison.add(() -> open(service, directory));
            String floor = comparison.add(() -> TicketingLocks.floor(directory));

            ComparisonReport report = new ComparisonReport(comparison.run(ROUND_LENGTH, rounds), System.out::println);
            report.printMedianRounds();
            report.printRatios(ours, List.of(theirs));
            report.printFirstRound(ours);
            report.printRatios(floor, List.of(theirs));
            report.saveChart(Path.of("target", "cluster-comparison.svg"), List.of(ours));
            return report.exitCode();
        }
    }

    private static ComparedLocks open(String service, Path directory) throws IOException, InterruptedException {
        return switch (service) {
            case "hazelcast" -> HazelcastLocks.open();
            case "zookeeper" -> ZooKeeperLocks.open(directory);
            case "etcd" -> EtcdLocks.open(Path.of("target", "etcd").toAbsolutePath(), directory);
            default -> throw new IllegalArgumentException(service);
        };
    }
}
