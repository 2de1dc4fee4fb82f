package io.ticketing.server.cluster.sim;

/** What the simulated clients do when an acquire is not answered. */
enum Retries {
    /** Clients give up, and the ports follow the specification. */
    NONE,
    /** Clients retry with the same owner at ports with {@code retry=reclaim}. Each new acquire has a new owner. */
    RECLAIMING,
    /**
     * Like {@link #RECLAIMING}, but all clients count their owners from the same number, as forked Python workers do.
     */
    RECLAIMING_WITH_SHARED_OWNERS
}
