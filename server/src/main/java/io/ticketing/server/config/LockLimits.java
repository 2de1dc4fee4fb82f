package io.ticketing.server.config;

/**
 * The limits beyond which the server answers an acquire with "busy" (case A5 in {@code docs/matrix.md}). Each limit is
 * at least 1.
 *
 * @param waitersPerKey the maximum number of waiters for one key
 * @param waiters the maximum number of waiters for all keys together
 * @param keys the maximum number of keys in the lock table
 * @param connections the maximum number of client connections; further connections are closed
 * @param pipelinedPerConnection the maximum number of unanswered requests on one connection
 */
public record LockLimits(int waitersPerKey, int waiters, int keys, int connections, int pipelinedPerConnection) {
    /**
     * The default limits. They are high because the published clients for wire protocol 0.3 send any number of requests
     * at once and pause after each "busy" reply. Their own benchmark sends 40,000 requests for four keys over two
     * connections.
     */
    public static final LockLimits DEFAULT = new LockLimits(16_384, 262_144, 1_000_000, 10_000, 32_768);
}
