package io.ticketing.comparison;

import io.ticketing.comparison.Side.Round;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * Runs {@link ContendedLoad} on ours and on theirs in turn; the ratios within each round are the figures. Wants a directory for data,
 * and takes whose the others are (hazelcast, zookeeper or etcd) and the number of rounds, which follow the warming up of each side.
 */
final class ClusterComparison {
    private static final String ROUNDS = "9";
    /** On two cores the compilers of three nodes and a client need some two minutes of load. */
    private static final long WARM_UP_NANOS = 150_000_000_000L;

    private ClusterComparison() {}

    public static void main(String[] arguments) throws Exception {
        int rounds = Integer.parseInt(arguments.length > 2 ? arguments[2] : ROUNDS);
        Path directory = Files.createTempDirectory(Files.createDirectories(Path.of(arguments[0])), "nodes-");
        System.out.println("Data and logs of the nodes are in " + directory + ".");
        try (Side ours = Side.of(() -> TicketingLocks.open(directory));
                Side theirs = Side.of(() -> theirs(arguments.length > 1 ? arguments[1] : "hazelcast", directory))) {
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
    private static void warmUp(Side side) throws InterruptedException {
        long endNanos = System.nanoTime() + WARM_UP_NANOS;
        while (System.nanoTime() - endNanos < 0) {
            System.out.println("warming up: " + side.locks().name() + ": " + side.run());
        }
    }

    private static void compare(Side ours, Side theirs, int rounds) throws InterruptedException {
        List<Round> our = new ArrayList<>();
        List<Round> their = new ArrayList<>();
        for (int i = 0; i < rounds; i++) {
            our.add(ours.run());
            their.add(theirs.run());
        }
        print(ours, our);
        print(theirs, their);
        printRatio("operations a second, ours to theirs", our, their, round -> round.load()
                .opsPerSecond());
        printRatio("processor time for an operation, theirs to ours", their, our, Round::micros);
    }

    private static void print(Side side, List<Round> rounds) {
        Round median = rounds.stream()
                .sorted(Comparator.comparingDouble(round -> round.load().opsPerSecond()))
                .toList()
                .get(rounds.size() / 2);
        System.out.println(side.locks().name() + ", median round: " + median);
    }

    private static void printRatio(String what, List<Round> one, List<Round> other, ToDoubleFunction<Round> figure) {
        double[] ratios = IntStream.range(0, one.size())
                .mapToDouble(i -> figure.applyAsDouble(one.get(i)) / figure.applyAsDouble(other.get(i)))
                .sorted()
                .toArray();
        System.out.printf(
                "%s, median of %d rounds: %.2f (%.2f to %.2f)%n",
                what, ratios.length, ratios[ratios.length / 2], ratios[0], ratios[ratios.length - 1]);
    }
}
