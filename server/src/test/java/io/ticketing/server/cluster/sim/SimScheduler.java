package io.ticketing.server.cluster.sim;

import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Random;

/**
 * The simulation's real time, event queue and random source. Events for the same instant run in the order in which they
 * were scheduled.
 */
final class SimScheduler {
    static final long MICRO = 1_000;
    static final long MILLI = 1_000_000;
    static final long SECOND = 1_000_000_000;

    private final PriorityQueue<Planned> planned =
            new PriorityQueue<>(Comparator.comparingLong(Planned::atNanos).thenComparingLong(Planned::order));
    private final Random random;
    private long nowNanos;
    private long order;

    private record Planned(long atNanos, long order, Runnable task) {}

    SimScheduler(long seed) {
        random = new Random(seed);
    }

    long now() {
        return nowNanos;
    }

    void in(long delayNanos, Runnable task) {
        at(nowNanos + delayNanos, task);
    }

    void at(long instantNanos, Runnable task) {
        planned.add(new Planned(instantNanos, order++, task));
    }

    void runUntil(long endNanos) {
        while (!planned.isEmpty() && planned.peek().atNanos() <= endNanos) {
            Planned next = planned.remove();
            nowNanos = next.atNanos();
            next.task().run();
        }
        nowNanos = endNanos;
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
