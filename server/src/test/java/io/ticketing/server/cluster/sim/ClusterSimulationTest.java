package io.ticketing.server.cluster.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.history.Operation;
import io.ticketing.history.Verdict;
import io.ticketing.history.Violation;
import io.ticketing.history.Violation.Rule;
import io.ticketing.testing.Seeds;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs a short simulation with faults for each of the {@link Seeds}. */
class ClusterSimulationTest {

    private static final int FLAWED_RUNS = 200;

    @Test
    void noRunViolatesAnInvariant() {
        Seeds.each(Seeds.first(100).parallel(), ClusterSimulationTest::operations);
    }

    @Test
    void noRunWithReclaimsViolatesAnInvariant() {
        Seeds.each(Seeds.first(50).parallel(), seed -> new Simulation(seed, Retries.RECLAIMING).run());
    }

    @Test
    @Tag("exhaustive")
    void aThousandRunsViolateNoInvariant() {
        run(1_000, 400);
    }

    @Test
    @Tag("exhaustive")
    @Tag("long")
    void thousandsOfRunsViolateNoInvariant() {
        run(3_000, 3_000);
    }

    private static void run(int seeds, int seedsWithReclaims) {
        Seeds.each(Seeds.first(seeds).parallel(), ClusterSimulationTest::operations);
        Seeds.each(Seeds.first(seedsWithReclaims).parallel(), seed -> new Simulation(seed, Retries.RECLAIMING).run());
    }

    @Test
    void runsWithRetriesDoReclaim() {
        assertThat(LongStream.range(0, 200)
                        .mapToObj(seed -> new Simulation(seed, Retries.RECLAIMING))
                        .peek(Simulation::run)
                        .anyMatch(run -> run.reclaimCount() > 0))
                .isTrue();
    }

    @Test
    void clientsThatShareOwnersAndReclaimHoldAKeyTogetherAsTheManualWarns() {
        assertThat(LongStream.range(0, 1_000)
                        .mapToObj(seed -> new Simulation(seed, Retries.RECLAIMING_WITH_SHARED_OWNERS))
                        .flatMap(run -> brokenRules(run.verdictOfClients()))
                        .anyMatch(Rule.TWO_HOLDERS::equals))
                .isTrue();
    }

    @Test
    void aSeedAlwaysGivesTheSameRun() {
        assertThat(operations(7)).isEqualTo(operations(7)).hasSizeGreaterThan(20);
        assertThat(operations(7)).isNotEqualTo(operations(8));
    }

    @Test
    void runsSeeEveryOutcome() {
        assertThat(LongStream.range(0, 60)
                        .boxed()
                        .flatMap(seed -> operations(seed).stream())
                        .map(operation -> operation.outcome().getClass().getSimpleName())
                        .collect(Collectors.toSet()))
                .containsExactlyInAnyOrder(
                        "Granted", "TimedOut", "Busy", "Released", "NotCurrent", "NothingDone", "Unknown");
    }

    @Test
    @Tag("exhaustive")
    void runsCoverEveryFault() {
        assertThat(LongStream.range(0, 400)
                        .mapToObj(Simulation::new)
                        .peek(Simulation::run)
                        .flatMap(run -> run.injectedFaults().stream())
                        .distinct()
                        .limit(SimFault.values().length))
                .containsExactlyInAnyOrder(SimFault.values());
    }

    /** Checks that the recorded requests and replies of the clients would reveal a cluster with this deliberate bug. */
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    @Tag("exhaustive")
    void aFlawIsSeenByTheClients(Flaw flaw) {
        assertThat(LongStream.range(0, FLAWED_RUNS)
                        .mapToObj(seed -> new Simulation(seed, flaw).verdictOfClients())
                        .flatMap(ClusterSimulationTest::brokenRules)
                        .anyMatch(Rule.TWO_HOLDERS::equals))
                .as("two holders are seen")
                .isTrue();
    }

    private static Stream<Rule> brokenRules(Verdict verdict) {
        return verdict instanceof Verdict.Broken(List<Violation> violations)
                ? violations.stream().map(Violation::rule)
                : Stream.empty();
    }

    private static List<Operation> operations(long seed) {
        return new Simulation(seed).run().history().operations();
    }
}
