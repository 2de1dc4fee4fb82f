package io.ticketing.comparison;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Runs {@link ContendedLoad} on ours and on theirs in turn; the ratios within each round are the figures. Wants a directory for data,
 * and takes whose the others are (hazelcast, zookeeper or etcd) and the number of rounds, which follow a minute of warming up for each side.
 */
final class ClusterComparison {
    private static final String ROUNDS = "9";
    private static final long WARM_UP_NANOS = 60_000_000_000L;

    private ClusterComparison() {}

    public static void main(String[] arguments) throws Exception {
        int rounds = Integer.parseInt(arguments.length > 2 ? arguments[2] : ROUNDS);
        Path directory = Files.createTempDirectory(Files.createDirectories(Path.of(arguments[0])), "nodes-");
        System.out.println("Data and logs of the nodes are in " + directory + ".");
        try (ComparedLocks ours = TicketingLocks.open(directory);
                ComparedLocks theirs = theirs(arguments.length > 1 ? arguments[1] : "hazelcast", directory)) {
            warmUp(ours);
            warmUp(theirs);
            compare(ours, theirs, rounds);
        }
    }

    private static ComparedLocks theirs(String whose, Path directory) throws IOException, InterruptedException {
        return switch (whose) {
            case "hazelcast" -> HazelcastLocks.open();
            case "zookeeper" -> ZooKeeperLocks.open(directory);
            case "etcd" -> EtcdLocks.open(Path.of("target", "etcd").toAbsolutePath(), directory);
            default ->
                throw new IllegalArgumentException("No comparison with " + whose + "; hazelcast, zookeeper or etcd.");
        };
    }

    /** For as long on either side, however many rounds that are. */
    private static void warmUp(ComparedLocks locks) throws InterruptedException {
        long endNanos = System.nanoTime() + WARM_UP_NANOS;
        while (System.nanoTime() - endNanos < 0) {
            System.out.println("warming up: " + locks.name() + ": " + ContendedLoad.run(locks));
        }
    }

    private static void compare(ComparedLocks ours, ComparedLocks theirs, int rounds) throws InterruptedException {
        List<ContendedLoad.Result> ourResults = new ArrayList<>();
        List<ContendedLoad.Result> theirResults = new ArrayList<>();
        for (int i = 0; i < rounds; i++) {
            ourResults.add(ContendedLoad.run(ours));
            theirResults.add(ContendedLoad.run(theirs));
        }
        double[] ratios = IntStream.range(0, rounds)
                .mapToDouble(i ->
                        ourResults.get(i).opsPerSecond() / theirResults.get(i).opsPerSecond())
                .sorted()
                .toArray();
        print(ours, ourResults);
        print(theirs, theirResults);
        System.out.printf(
                "ratio, median of %d rounds: %.2f (%.2f to %.2f)%n",
                rounds, ratios[rounds / 2], ratios[0], ratios[rounds - 1]);
    }

    private static void print(ComparedLocks locks, List<ContendedLoad.Result> results) {
        ContendedLoad.Result median = results.stream()
                .sorted(Comparator.comparingDouble(ContendedLoad.Result::opsPerSecond))
                .toList()
                .get(results.size() / 2);
        System.out.println(locks.name() + ", median round: " + median);
    }
}
