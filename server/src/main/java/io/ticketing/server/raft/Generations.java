package io.ticketing.server.raft;

/**
 * Tells a cluster's histories apart. Each one that an operator begins starts at the next billion of terms; so every message says
 * by its term which history it belongs to, also one of a release that knows nothing of this.
 */
final class Generations {
    private static final long TERMS = 1_000_000_000L;

    private Generations() {}

    static long of(long term) {
        return term / TERMS;
    }

    static long firstTermAfter(long term) {
        return (of(term) + 1) * TERMS;
    }
}
