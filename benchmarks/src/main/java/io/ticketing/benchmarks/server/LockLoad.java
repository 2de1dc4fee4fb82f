package io.ticketing.benchmarks.server;

import io.ticketing.protocol.HostPort;

/** A load of 40,000 acquires and releases. */
@FunctionalInterface
interface LockLoad {
    /**
     * Runs the load once.
     *
     * @param keyCount the number of keys, which must divide 40,000
     * @param exclusive whether the server provides mutual exclusion, in which case the counter of each key is checked
     *     at the end
     */
    Result run(HostPort server, int keyCount, boolean exclusive) throws Exception;

    /** The result of one run. */
    interface Result {
        double opsPerSecond();
    }
}
