package io.ticketing.server.cluster.sim;

import io.ticketing.testing.VirtualClock;
import java.util.Random;

/** The simulation's true time, from which the clocks of its processes deviate, and its random source. */
final class SimScheduler {
    static final long MICRO = 1_000;
    static final long MILLI = 1_000_000;
    static final long SECOND = 1_000_000_000;

    private final VirtualClock clock = new VirtualClock(0);
    private final Random random;

    SimScheduler(long seed) {
        random = new Random(seed);
    }

    long now() {
        return clock.nanos();
    }

    void in(long delayNanos, Runnable task) {
        clock.after(delayNanos, task);
    }

    void at(long instantNanos, Runnable task) {
        in(instantNanos - now(), task);
    }

    void runUntil(long endNanos) {
        clock.advance(endNanos - now());
    }

    // ---- randomness

    boolean chance(double probability) {
        return random.nextDouble() < probability;
    }

    /** Returns a random number from 0 up to but excluding the bound. */
    int pick(int bound) {
        return random.nextInt(bound);
    }

    /** Returns a random duration in the range, biased toward short ones. */
    long between(long minNanos, long maxNanos) {
        double unit = random.nextDouble();
        return minNanos + (long) (unit * unit * (maxNanos - minNanos));
    }

    /** Returns a random number between {@code -max} and {@code max}. */
    double spread(double max) {
        return (random.nextDouble() * 2 - 1) * max;
    }
}
