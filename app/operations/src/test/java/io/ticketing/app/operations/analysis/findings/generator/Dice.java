package io.ticketing.app.operations.analysis.findings.generator;

import java.util.List;
import java.util.SplittableRandom;
import java.util.function.DoubleSupplier;

/** Makes the random choices of a simulated run. Ranges include both ends. */
public final class Dice {
    private final SplittableRandom random;

    Dice(long seed) {
        random = new SplittableRandom(seed);
    }

    public long bits() {
        return random.nextLong();
    }

    public boolean chance(double probability) {
        return random.nextDouble() < probability;
    }

    public int count(int min, int max) {
        return random.nextInt(min, max + 1);
    }

    public double between(double min, double max) {
        return min + random.nextDouble() * (max - min);
    }

    /** Returns a log-uniform value, so that each order of magnitude in the range is equally likely. */
    public double scale(double min, double max) {
        return Math.exp(between(Math.log(min), Math.log(max)));
    }

    /** Returns random work durations. Most are near the typical one, and none is more than 2.5 times as long. */
    public DoubleSupplier around(double typical) {
        double spread = between(0.05, 0.4);
        return () -> typical * Math.clamp(Math.exp(spread * random.nextGaussian()), 0.4, 2.5);
    }

    /** Returns exponentially distributed pauses, as between independent arrivals. */
    public DoubleSupplier arrivals(double meanSeconds) {
        return () -> meanSeconds * random.nextExponential();
    }

    public <T> T oneOf(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    public int oneOf(int... values) {
        return values[random.nextInt(values.length)];
    }
}
