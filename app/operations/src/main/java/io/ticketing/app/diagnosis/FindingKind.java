package io.ticketing.app.diagnosis;

import java.util.Locale;

/** The kinds of trouble that a lock service can have. */
public enum FindingKind {
    /** One grant lasts far longer than usual while others want its key. */
    HANGING_HOLDER,
    /** Holders take turns, but the queue never empties. */
    HOT_KEY,
    /** Holders work past the end of their lease, or come close to it. */
    LEASE_OVERRUN,
    /** A client has disconnected and still holds keys. */
    DEAD_HOLDER,
    /** A grant's reply never reached its client. */
    ORPHANED_GRANT,
    /** A client tries again and again and never gets a key, while others do. */
    STARVATION,
    /** More and more keys of a pattern are held. */
    LEAK,
    /** Clients wait for each other, or a client waits for itself. */
    DEADLOCK,
    /** A limit of the server is reached or near. */
    CAPACITY,
    /** A single server has restarted and forgotten its locks. */
    RESTART,
    /** A cluster has no leader. */
    NO_LEADER,
    /** A node of a cluster is away. */
    NODE_DOWN,
    /** Two nodes have applied the same log and differ. */
    REPLICAS_DIFFER,
    /** The observer cannot see the server, its leader or a node. */
    UNREACHABLE,
    /** A threshold is passed, and no other finding explains it. */
    THRESHOLD;

    /** Returns the name that scripts match on, such as {@code hot-key}. */
    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
