package io.ticketing.server.config;

/**
 * How much the server takes on before it answers B (row A5). All at least 1.
 *
 * @param waitersPerKey places in one key's wait queue
 * @param waiters places in all wait queues
 * @param keys registered keys
 * @param connections client connections; one more is closed
 * @param pipelinedPerConnection requests of one connection that wait for their reply
 */
public record LockLimits(int waitersPerKey, int waiters, int keys, int connections, int pipelinedPerConnection) {
    /**
     * What a server has when nothing else is said. Published clients of wire 0.3 send any number of requests at once, and pause
     * after each B: their own benchmark has 40,000 on four keys and two connections.
     */
    public static final LockLimits DEFAULT = new LockLimits(16_384, 262_144, 1_000_000, 10_000, 32_768);
}
