package io.ticketing.server.cluster.sim;

/** What the clients of a run do when an acquire is not answered. */
enum Retries {
    /** They give it up, and their ports follow the specification. */
    NONE,
    /** They ask again with the same owner, which is new for each acquire, at ports with {@code retry=reclaim}. */
    RECLAIMING,
    /** The same, but all clients count their owners from the same number, as forked Python workers do. */
    RECLAIMING_WITH_SHARED_OWNERS
}
