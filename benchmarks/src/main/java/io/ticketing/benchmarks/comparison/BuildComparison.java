package io.ticketing.benchmarks.comparison;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Compares builds of Ticketing under the loads of {@link ClusterComparison}, with three nodes of each. The arguments are
 * the number of measured rounds, and then the name and the launcher of each build. Run it with {@code ./bench builds}.
 */
final class BuildComparison {
    private BuildComparison() {}

    public static void main(String[] arguments) throws InterruptedException {
        try {
            System.exit(compare(List.of(arguments).subList(1, arguments.length), Comparison.roundsIn(arguments, 0)));
        } catch (IOException notStarted) {
            System.err.println("bench: " + notStarted.getMessage());
            System.exit(1);
        }
    }

    private static int compare(List<String> namesAndLaunchers, int rounds) throws IOException, InterruptedException {
        Path directory = Comparison.newDirectory();
        try (Comparison comparison = new Comparison()) {
            List<String> builds = new ArrayList<>();
            for (int i = 0; i < namesAndLaunchers.size(); i += 2) {
                int index = builds.size();
                // The number tells two clusters of one build apart, whose ratio shows the noise.
                String name = (index + 1) + ". " + namesAndLaunchers.get(i);
                String launcher = namesAndLaunchers.get(i + 1);
                builds.add(comparison.add(() -> TicketingLocks.launched(name, launcher, index, directory)));
            }

            ComparisonReport report = new ComparisonReport(
                    comparison.run(ClusterComparison.FIRST_ROUND_LENGTH, ClusterComparison.LATER_ROUND_LENGTH, rounds),
                    System.out::println);
            report.printMedians();
            builds.subList(1, builds.size()).forEach(other -> report.printRatiosOfBuilds(builds.getFirst(), other));
            return report.exitCode();
        }
    }
}
