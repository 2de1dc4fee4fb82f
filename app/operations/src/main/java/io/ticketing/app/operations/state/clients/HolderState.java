package io.ticketing.app.operations.state.clients;

/**
 * The liveness of a lock's holder according to the server's lock table. The constants are ordered from most to least
 * likely alive.
 */
public enum HolderState {
    /** The connection on which the lock was granted is open. */
    CONNECTED,
    /** The grant's connection has closed, but an open connection that holds another lock may be the same client's. */
    CONNECTED_ELSEWHERE,
    /**
     * The lock was granted before a change of leader or a restart. The client may still be alive.
     */
    NOT_SEEN,
    /** The grant's connection has closed, and the client holds no lock on an open connection. */
    GONE
}
