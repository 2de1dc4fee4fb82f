package io.ticketing.benchmarks.console;

import java.util.Random;

/**
 * The ranges from which a worker of {@link MixedLoad} picks its random waits, holds and pauses.
 *
 * @param waitSeconds the longest wait that the worker requests
 */
record WorkerTiming(int waitSeconds, int leaseSeconds, int minHoldMillis, int maxHoldMillis, int maxPauseMillis) {
    static final WorkerTiming HASTY = new WorkerTiming(4, 10, 40, 600, 300);
    static final WorkerTiming STEADY = new WorkerTiming(10, 20, 200, 2_500, 1_500);
    static final WorkerTiming SLOW = new WorkerTiming(20, 45, 8_000, 25_000, 4_000);
    static final WorkerTiming CROWD = new WorkerTiming(30, 15, 800, 2_500, 400);

    int waitSeconds(Random random) {
        return random.nextInt(waitSeconds + 1);
    }

    int holdMillis(Random random) {
        return random.nextInt(minHoldMillis, maxHoldMillis);
    }

    int pauseMillis(Random random) {
        return random.nextInt(maxPauseMillis) + 20;
    }
}
