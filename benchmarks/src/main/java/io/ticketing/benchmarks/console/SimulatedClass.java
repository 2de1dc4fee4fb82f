package io.ticketing.benchmarks.console;

import io.ticketing.lock.HeldLock;
import io.ticketing.lock.Locks;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Simulates a classroom of thirty students, as clients on wire protocol 0.3. They hand one lock to each other five
 * times a second until this object is closed.
 */
final class SimulatedClass implements AutoCloseable {
    private static final int COUNT = 30;
    private static final Duration HOLD_TIME = Duration.ofMillis(200);
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    SimulatedClass(String address) {
        for (int number = 1; number <= COUNT; number++) {
            String name = "Learner_" + number;
            threads.execute(() -> takeTurns(address, name));
        }
    }

    private static void takeTurns(String address, String name) {
        try (Locks locks = Locks.connect(address)) {
            locks.acquire("name:" + name, MINUTE, MINUTE).close();
            while (true) {
                try (HeldLock _ = locks.acquire("printer", MINUTE, MINUTE)) {
                    Thread.sleep(HOLD_TIME);
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
        threads.close();
    }
}
