package io.ticketing.server.cluster.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.server.cluster.sim.SingleServerSimulation.Result;
import io.ticketing.testing.Seeds;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SingleServerSimulationTest {
    @Test
    void noCrashGivesAKeyTwoValidHolders() {
        Seeds.each(
                Seeds.first(5),
                seed -> assertThat(SingleServerSimulation.run(seed, SimDisk.Flaw.NONE)
                                .violations())
                        .isEmpty());
    }

    @Test
    void theRunsHaveHandoversForceReleasesAndForgottenGrants() {
        List<Result> runs = LongStream.range(0, 2)
                .mapToObj(seed -> SingleServerSimulation.run(seed, SimDisk.Flaw.NONE))
                .toList();

        assertThat(runs.stream().mapToInt(Result::grants).sum()).isGreaterThan(1_000);
        assertThat(runs.stream().mapToInt(Result::handovers).sum()).isGreaterThan(100);
        assertThat(runs.stream().mapToInt(Result::forceReleases).sum()).isGreaterThan(10);
        assertThat(runs.stream().mapToInt(Result::forgotten).sum()).isPositive();
    }

    @ParameterizedTest
    @Tag("exhaustive")
    @CsvSource({"LATE_HORIZON, two holders", "NO_TOKENS, follows"})
    void aDeliberateFlawIsCaught(SimDisk.Flaw flaw, String violation) {
        assertThat(LongStream.range(0, 200)
                        .mapToObj(seed -> SingleServerSimulation.run(seed, flaw))
                        .flatMap(run -> run.violations().stream())
                        .anyMatch(found -> found.contains(violation)))
                .isTrue();
    }
}
