package io.ticketing.server.cluster.sim;

/** A deliberate bug in a simulation, which proves that the checks would notice a similar real bug. */
enum Flaw {
    NONE,
    /** The leader replies as soon as it has proposed an entry, without waiting for a majority. */
    ANSWERS_BEFORE_COMMIT,
    /** A node that lacks committed entries is elected, as could happen if a node lost its disk and still voted. */
    ELECTS_WHO_LACKS_ENTRIES,
    /** Some nodes' clocks run twice as fast as the others, so their leases expire early. */
    CLOCKS_RACE
}
