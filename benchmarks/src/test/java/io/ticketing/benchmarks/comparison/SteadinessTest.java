package io.ticketing.benchmarks.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SteadinessTest {
    private static final int WARM_UP = 16;
    private static final int ROUNDS = WARM_UP + 11;
    private static final int RUNS = 1_000;

    private static Speeds speeds(String name, int rounds, IntToDoubleFunction speed) {
        return new Speeds(
                name, IntStream.range(0, rounds).mapToDouble(speed).boxed().toList());
    }

    private static List<String> drifts(IntToDoubleFunction ours, IntToDoubleFunction theirs) {
        return Steadiness.drifts(speeds("Ours", ROUNDS, ours), speeds("Theirs", ROUNDS, theirs), WARM_UP);
    }

    private static double warmingUp(int round) {
        return Math.min(13_000, 3_000 + 1_000 * round);
    }

    /** Returns a speed that falls from 6,700 to 2,900 during the warm-up and is constant in the measured rounds. */
    private static double decaying(int round) {
        return 6_700 / (1 + (6_700.0 / 2_900 - 1) * Math.min(round, WARM_UP) / WARM_UP);
    }

    /**
     * Counts the simulated benchmark runs that are reported as unsteady. The machine's speed changes randomly by about
     * 5 % a round, and each cluster's result in a round has another 9 % of noise.
     */
    private static long failuresUnderNoise(IntToDoubleFunction ours, IntToDoubleFunction theirs) {
        Random random = new Random(1);
        long failures = 0;
        for (int run = 0; run < RUNS; run++) {
            double[] machine = new double[ROUNDS];
            for (int round = 1; round < ROUNDS; round++) {
                machine[round] = machine[round - 1] + random.nextGaussian(0, 0.05);
            }
            IntToDoubleFunction noise = round -> Math.exp(random.nextGaussian(machine[round], 0.09));
            List<String> drifts = drifts(
                    round -> ours.applyAsDouble(round) * noise.applyAsDouble(round),
                    round -> theirs.applyAsDouble(round) * noise.applyAsDouble(round));
            failures += drifts.isEmpty() ? 0 : 1;
        }
        return failures;
    }

    @Test
    void aSideThatDecayedDuringTheWarmUpIsNamed() {
        assertThat(drifts(SteadinessTest::warmingUp, SteadinessTest::decaying))
                .containsExactly("Theirs fell from 5,757 to 2,900 operations a second between its warm-up and the"
                        + " measured rounds, while the other side went from 5,000 to 13,000 operations a second.");
        assertThat(drifts(SteadinessTest::decaying, _ -> 6_500))
                .singleElement()
                .asString()
                .startsWith("Ours fell");
    }

    @Test
    void aSideThatSlowsDownOrSpeedsUpInTheMeasuredRoundsIsNamed() {
        assertThat(drifts(_ -> 13_000, round -> 6_500 - 320 * Math.max(0, round - WARM_UP)))
                .singleElement()
                .asString()
                .startsWith("Theirs went from 5,860 to 3,940");
        assertThat(drifts(round -> 8_000 + 600 * Math.max(0, round - WARM_UP), _ -> 6_500))
                .singleElement()
                .asString()
                .startsWith("Ours went from 9,200 to 12,800");
    }

    @Test
    void aMachineThatHalvesItsSpeedIsNoDrift() {
        for (int slowFrom : List.of(WARM_UP, WARM_UP + 5)) {
            IntToDoubleFunction machine = round -> round < slowFrom ? 1 : 0.5;
            assertThat(drifts(r -> 13_000 * machine.applyAsDouble(r), r -> 6_500 * machine.applyAsDouble(r)))
                    .isEmpty();
        }
    }

    @Test
    void singleRoundsThatStallAreNoDrift() {
        assertThat(drifts(round -> round % 4 == 1 ? 900 : 13_000, round -> round == ROUNDS - 1 ? 0 : 6_500))
                .isEmpty();
    }

    @Test
    void noiseSeldomFailsASteadyRunAndSeldomHidesADecay() {
        assertThat(failuresUnderNoise(SteadinessTest::warmingUp, _ -> 6_500)).isLessThan(RUNS * 7 / 100);
        assertThat(failuresUnderNoise(SteadinessTest::warmingUp, SteadinessTest::decaying))
                .isGreaterThan(RUNS * 85 / 100);
    }

    @Test
    void aSideIsWarmWhenItNoLongerGetsFaster() {
        assertThat(Steadiness.isWarm(speeds("Ours", 14, SteadinessTest::warmingUp)))
                .isFalse();
        assertThat(Steadiness.isWarm(speeds("Ours", 18, SteadinessTest::warmingUp)))
                .isTrue();
    }
}
