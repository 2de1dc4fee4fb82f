package io.ticketing.benchmarks.comparison;

import io.ticketing.benchmarks.comparison.Side.Round;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * Runs {@link ContendedLoad} alternately on a Ticketing cluster and on another lock service, and prints the ratios of
 * their results. The arguments are a directory for data and, optionally, the other service and the number of measured
 * rounds. It exits with code 1 and prints no ratio if the speed of either cluster was not {@linkplain Steadiness
 * steady}. Run it with {@code ./bench cluster}.
 */
final class ClusterComparison {
    private static final List<String> SERVICES = List.of("hazelcast", "zookeeper", "etcd");
    private static final String DEFAULT_ROUNDS = "11";
    /**
     * Rounds have a fixed length, so that both clusters warm up for the same time and a slow service does not prolong
     * the run.
     */
    private static final Duration ROUND_LENGTH = Duration.ofSeconds(4);
    /**
     * On two cores, the JIT compilers of three nodes and a client need about two minutes. Until then the speed is
     * uneven.
     */
    private static final int MIN_WARM_UP_ROUNDS = 16;

    private static final int MAX_WARM_UP_ROUNDS = 24;

    private final Side ours;
    private final Side theirs;

    private ClusterComparison(Side ours, Side theirs) {
        this.ours = ours;
        this.theirs = theirs;
    }

    public static void main(String[] arguments) throws Exception {
        String service = arguments.length > 1 ? arguments[1] : SERVICES.getFirst();
        String rounds = arguments.length > 2 ? arguments[2] : DEFAULT_ROUNDS;
        if (!SERVICES.contains(service)
                || !rounds.matches("\\d{1,6}")
                || Integer.parseInt(rounds) < Steadiness.MIN_MEASURED_ROUNDS) {
            System.err.println("bench: name one of " + String.join(", ", SERVICES) + ", and then at least "
                    + Steadiness.MIN_MEASURED_ROUNDS + " rounds. Fewer rounds cannot show whether a side drifts.");
            System.exit(2);
        }
        Path directory = Files.createTempDirectory(Files.createDirectories(Path.of(arguments[0])), "nodes-");
        System.out.println("Data and logs of the nodes are in " + directory + ".");
        boolean wasSteady;
        try (Side ours = Side.of(() -> TicketingLocks.open(directory));
                Side theirs = Side.of(() -> open(service, directory))) {
            wasSteady = new ClusterComparison(ours, theirs).compare(Integer.parseInt(rounds));
        }
        System.exit(wasSteady ? 0 : 1);
    }

    private static ComparedLocks open(String service, Path directory) throws IOException, InterruptedException {
        return switch (service) {
            case "hazelcast" -> HazelcastLocks.open();
            case "zookeeper" -> ZooKeeperLocks.open(directory);
            case "etcd" -> EtcdLocks.open(Path.of("target", "etcd").toAbsolutePath(), directory);
            default -> throw new IllegalArgumentException(service);
        };
    }

    /** Runs the warm-up and the measured rounds, and returns whether the speed of both clusters was steady. */
    private boolean compare(int rounds) throws InterruptedException {
        int warmUpRounds = warmUp();
        for (int round = 1; round <= rounds; round++) {
            runBoth("round " + round);
        }
        List<String> drifts = Steadiness.drifts(ours.speeds(), theirs.speeds(), warmUpRounds);
        if (drifts.isEmpty()) {
            printResults(warmUpRounds);
        } else {
            drifts.forEach(System.err::println);
            System.err.println("bench: this run gives no ratio, because a side drifted. Repeat it on a quiet machine."
                    + " If the same side drifts again, look for the cause in that side or in how the load uses it.");
        }
        return drifts.isEmpty();
    }

    /** Warms both clusters up, and returns the number of rounds that this took. */
    private int warmUp() throws InterruptedException {
        for (int round = 1; round <= MAX_WARM_UP_ROUNDS; round++) {
            runBoth("warm-up " + round);
            if (round >= MIN_WARM_UP_ROUNDS && Steadiness.isWarm(ours.speeds()) && Steadiness.isWarm(theirs.speeds())) {
                return round;
            }
        }
        System.out.println("A side was still getting faster when the warm-up reached its limit.");
        return MAX_WARM_UP_ROUNDS;
    }

    private void runBoth(String label) throws InterruptedException {
        for (Side side : List.of(ours, theirs)) {
            System.out.println(label + ": " + side.name() + ": " + side.run(ROUND_LENGTH));
        }
    }

    private void printResults(int warmUpRounds) {
        List<Round> our = ours.roundsAfter(warmUpRounds);
        List<Round> their = theirs.roundsAfter(warmUpRounds);
        printMedianRound(ours, our);
        printMedianRound(theirs, their);
        printRatio("operations a second, ours to theirs", our, their, round -> round.load()
                .opsPerSecond());
        printRatio("processor time per operation, theirs to ours", their, our, Round::micros);
    }

    private static void printMedianRound(Side side, List<Round> rounds) {
        Round median = rounds.stream()
                .sorted(Comparator.comparingDouble(round -> round.load().opsPerSecond()))
                .toList()
                .get(rounds.size() / 2);
        System.out.println(side.name() + ", median round: " + median);
    }

    private static void printRatio(String what, List<Round> one, List<Round> other, ToDoubleFunction<Round> metric) {
        List<Double> ratios = IntStream.range(0, one.size())
                .mapToObj(i -> metric.applyAsDouble(one.get(i)) / metric.applyAsDouble(other.get(i)))
                .toList();
        System.out.printf(
                "%s, median of %d rounds: %.2f (%.2f to %.2f)%n",
                what, ratios.size(), Speeds.median(ratios), Collections.min(ratios), Collections.max(ratios));
    }
}
