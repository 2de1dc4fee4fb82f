package io.ticketing.benchmarks.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ComparisonReportTest {
    private static final int WARM_UP_ROUNDS = 5;
    private static final int MEASURED_ROUNDS = 6;

    private final LoadResults manyKeys = new LoadResults(LoadShape.MANY_KEYS, MEASURED_ROUNDS);
    private final LoadResults hotKey = new LoadResults(LoadShape.HOT_KEY, MEASURED_ROUNDS);
    private final List<String> lines = new ArrayList<>();
    private final ComparisonReport report = new ComparisonReport(List.of(manyKeys, hotKey), lines::add);

    /** Platform threads are half as fast here, and an operation takes the longer the slower the service is. */
    private static void run(LoadResults load, String service, double whileWarmingUp, double whileMeasured) {
        run(load, new Contender(service, ThreadKind.VIRTUAL), whileWarmingUp, whileMeasured);
        run(load, new Contender(service, ThreadKind.PLATFORM), whileWarmingUp / 2, whileMeasured / 2);
    }

    private static void run(LoadResults load, Contender contender, double whileWarmingUp, double whileMeasured) {
        for (int round = 0; round < WARM_UP_ROUNDS + MEASURED_ROUNDS; round++) {
            double speed = round < WARM_UP_ROUNDS ? whileWarmingUp : whileMeasured;
            load.add(contender, new Round(speed, 0, 6_000 / speed, 0, 0));
        }
    }

    @Test
    void eachLoadIsComparedWithItsOwnFastestPeerAndKindOfThreads() {
        run(manyKeys, "ours", 150, 600);
        run(manyKeys, "plain", 200, 200);
        run(manyKeys, "fair", 100, 100);
        run(hotKey, "ours", 20, 20);
        run(hotKey, "plain", 10, 10);
        run(hotKey, new Contender("fair", ThreadKind.VIRTUAL), 5, 5);
        run(hotKey, new Contender("fair", ThreadKind.PLATFORM), 40, 40);

        report.printRatios("ours", List.of("plain", "fair"));
        report.printFirstRound("ours");

        assertThat(lines)
                .endsWith(
                        "  64 tasks on 32 keys, to plain, virtual threads",
                        "    with virtual threads: throughput 3.00 (3.00 to 3.00), p99 0.33 (0.33 to 0.33)",
                        "    with platform threads: throughput 1.50 (1.50 to 1.50), p99 0.67 (0.67 to 0.67)",
                        "  64 tasks on one key, to fair, platform threads",
                        "    with virtual threads: throughput 0.50 (0.50 to 0.50), p99 2.00 (2.00 to 2.00)",
                        "    with platform threads: throughput 0.25 (0.25 to 0.25), p99 4.00 (4.00 to 4.00)",
                        "The first round of 64 tasks on 32 keys, to the steady throughput: 0.25");
        assertThat(report.exitCode()).isZero();
    }

    @Test
    void buildsAreComparedWithTheSameKindOfThreads() {
        run(manyKeys, "new", 300, 300);
        run(manyKeys, "old", 200, 200);
        run(hotKey, "new", 20, 20);
        run(hotKey, new Contender("old", ThreadKind.VIRTUAL), 20, 20);
        run(hotKey, new Contender("old", ThreadKind.PLATFORM), 40, 40);

        report.printRatiosOfBuilds("new", "old");

        assertThat(lines)
                .endsWith(
                        "  64 tasks on 32 keys, to old",
                        "    with virtual threads: throughput 1.50 (1.50 to 1.50), p99 0.67 (0.67 to 0.67)",
                        "    with platform threads: throughput 1.50 (1.50 to 1.50), p99 0.67 (0.67 to 0.67)",
                        "  64 tasks on one key, to old",
                        "    with virtual threads: throughput 1.00 (1.00 to 1.00), p99 1.00 (1.00 to 1.00)",
                        "    with platform threads: throughput 0.25 (0.25 to 0.25), p99 4.00 (4.00 to 4.00)");
    }

    @Test
    void anOutlierInTheRoundOfMedianThroughputIsNotReported() {
        List<Round> rounds =
                List.of(new Round(100, 1, 3, 30, 60), new Round(200, 9, 90, 99, 99), new Round(300, 2, 4, 20, 50));

        assertThat(Round.medianOf(rounds)).isEqualTo(new Round(200, 2, 4, 30, 60));
    }

    @Test
    void aPeerThatHasSlowedDownGivesNoRatioForThatLoad() {
        run(manyKeys, "ours", 600, 600);
        run(manyKeys, "peer", 300, 100);
        run(hotKey, "ours", 20, 20);
        run(hotKey, "peer", 10, 10);

        report.printRatios("ours", List.of("peer"));

        assertThat(String.join("\n", lines))
                .contains("no ratio. peer, virtual threads fell", "throughput 2.00")
                .doesNotContain("6.00");
        assertThat(report.exitCode()).isOne();
    }
}
