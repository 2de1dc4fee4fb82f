package io.ticketing.server.cluster.sim;

/** What the simulated clients do when an acquire is not answered. */
enum Retries {
    /** Clients give up, and the server treats a repeated acquire like any other, as the specification defines. */
    NONE,
    /**
     * Clients retry with the same owner id at ports with {@code retry=reclaim}, where a retry replaces the grant of the
     * first attempt. Each new acquire has a new owner id.
     */
    RECLAIMING,
    /**
     * Clients retry as with {@link #RECLAIMING}, but all of them count their owner ids from the same number, as forked
     * Python workers do.
     */
    RECLAIMING_WITH_SHARED_OWNERS
}
