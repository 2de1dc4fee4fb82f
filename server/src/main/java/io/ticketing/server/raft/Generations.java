package io.ticketing.server.raft;

import java.time.Duration;

/**
 * Tells a cluster's generations apart. Each one that an operator begins has a range of terms of its own; so every message says
 * by its term which generation it belongs to, also one of a release that knows nothing of this.
 */
final class Generations {
    private static final long TERMS = 100_000_000L;

    private Generations() {}

    static long of(long term) {
        return term / TERMS;
    }

    /** By the minute too: the data at hand may be empty or old, and not know of the last generation. */
    static long firstTermAfter(long term, Duration since2026) {
        return Math.max(of(term) + 1, since2026.toMinutes()) * TERMS;
    }
}
