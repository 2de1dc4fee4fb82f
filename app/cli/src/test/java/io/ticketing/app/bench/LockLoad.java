package io.ticketing.app.bench;

import io.ticketing.protocol.HostPort;

/** One run of 40,000 acquires and releases. */
@FunctionalInterface
interface LockLoad {
    /**
     * Runs once.
     *
     * @param keyCount a divisor of 40,000; 32 for contention, many for none
     * @param exclusive whether the server excludes, so that the plain counters must end exact
     */
    Result run(HostPort server, int keyCount, boolean exclusive) throws Exception;

    /** Figures of one run. */
    interface Result {
        double opsPerSecond();
    }
}
