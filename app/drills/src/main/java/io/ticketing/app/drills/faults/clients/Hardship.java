package io.ticketing.app.drills.faults.clients;

/** Something bad that happens to clients in production, and that a correct application survives. */
public enum Hardship {
    /** An acquire was answered with T. */
    TIMED_OUT,
    /** An acquire was answered with B. */
    BUSY,
    /** A connection was closed by the other side while the client waited for a reply on it or held a lock from it. */
    BROKEN_CONNECTION,
    /** A client had received a grant, still ran, and had sent no release when the lease ended. */
    LEASE_ENDED,
    /** A hold had a {@linkplain ClientActivity.Hold#takeover second holder}. It comes with {@link #LEASE_ENDED}. */
    TAKEN_OVER,
    /** The release of a granted lock was answered with N. */
    RELEASE_REFUSED,
    /** A reply was dropped, and its connection stayed open. */
    LOST_REPLY;

    /** Returns whether some applications cannot meet it: those with long leases, without rivals or without releases. */
    public boolean dependsOnApplication() {
        return this == LEASE_ENDED || this == TAKEN_OVER || this == RELEASE_REFUSED;
    }
}
