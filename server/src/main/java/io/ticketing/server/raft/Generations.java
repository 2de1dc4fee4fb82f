package io.ticketing.server.raft;

import java.time.Duration;

/**
 * Maps Raft terms to cluster generations. A generation starts when an operator founds or recovers a cluster, and it has
 * its own range of terms. So the term in any message identifies its generation.
 */
final class Generations {
    private static final long TERMS = 100_000_000L;

    private Generations() {}

    static long of(long term) {
        return term / TERMS;
    }

    /**
     * Returns the first Raft term of a new generation. The generation number is at least the number of minutes since
     * the start of 2026, because the local data may be empty or too old to know the latest generation.
     */
    static long firstTermAfter(long term, Duration since2026) {
        return Math.max(of(term) + 1, since2026.toMinutes()) * TERMS;
    }
}
