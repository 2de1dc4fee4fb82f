package io.ticketing.benchmarks.recovery;

import java.time.Duration;

/**
 * The load under which nodes are killed. Each worker takes the keys in turn, holds each one briefly, and tells a
 * {@link Ledger} what happened.
 */
interface HoldingLoad extends AutoCloseable {
    int WORKERS = 32;
    int KEYS = 4;
    Duration HOLD = Duration.ofMillis(5);
    Duration WAIT = Duration.ofSeconds(4);
    Duration LEASE = Duration.ofSeconds(10);

    @Override
    void close();
}
