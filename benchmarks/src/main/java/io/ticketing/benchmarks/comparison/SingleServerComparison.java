package io.ticketing.benchmarks.comparison;

import io.ticketing.benchmarks.comparison.RedissonLocks.Kind;
import io.ticketing.benchmarks.comparison.RedissonLocks.Storage;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Compares a single Ticketing server with Redis and PostgreSQL. The arguments are Ticketing's launcher, the Redis or
 * Valkey server, the directory of PostgreSQL's programs and, optionally, the number of measured rounds. Run it with
 * {@code ./bench single}.
 */
final class SingleServerComparison {
    private static final Duration ROUND_LENGTH = Duration.ofMillis(500);

    private SingleServerComparison() {}

    public static void main(String[] arguments) throws Exception {
        System.exit(compare(arguments[0], arguments[1], Path.of(arguments[2]), Comparison.roundsIn(arguments, 3)));
    }

    private static int compare(String launcher, String redis, Path postgres, int rounds)
            throws IOException, InterruptedException {
        Path directory = Comparison.newDirectory();
        try (Comparison comparison = new Comparison()) {
            String inMemory = comparison.add(() -> TicketingLocks.inMemory(launcher));
            String plain = comparison.add(() -> TicketingLocks.plain(launcher));
            String throughLocks = comparison.add(() -> new HighLevelLocks(launcher));
            List<String> peersInMemory = List.of(
                    comparison.add(() -> PostgresLocks.open(postgres, directory)),
                    comparison.add(() -> RedissonLocks.open(redis, directory, Storage.MEMORY, Kind.PLAIN)),
                    comparison.add(() -> RedissonLocks.open(redis, directory, Storage.MEMORY, Kind.FAIR)));
            String onDisk = comparison.add(() -> TicketingLocks.withDataDirectory(launcher, directory));
            List<String> peersOnDisk = List.of(
                    comparison.add(() -> RedissonLocks.open(redis, directory, Storage.SYNCED, Kind.PLAIN)),
                    comparison.add(() -> RedissonLocks.open(redis, directory, Storage.SYNCED, Kind.FAIR)));

            ComparisonReport report =
                    new ComparisonReport(comparison.run(ROUND_LENGTH, ROUND_LENGTH, rounds), System.out::println);
            report.printMedians();
            report.printRatios(plain, peersOnDisk);
            report.printRatiosOfBuilds(plain, inMemory);
            report.printRatios(plain, peersInMemory);
            report.printRatios(throughLocks, peersInMemory);
            report.printRatios(onDisk, peersOnDisk);
            report.saveChart(
                    Path.of("target", "single-comparison.svg"), List.of(inMemory, plain, throughLocks, onDisk));
            return report.exitCode();
        }
    }
}
