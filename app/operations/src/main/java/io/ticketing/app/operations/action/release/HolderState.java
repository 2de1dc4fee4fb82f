package io.ticketing.app.operations.action.release;

/**
 * The liveness of a lock's holder according to the server's lock table. The constants are ordered from most to least
 * likely alive.
 */
public enum HolderState {
    /** The connection on which the lock was granted is open. */
    CONNECTED,
    /** The grant's connection has closed, but the same client holds another lock on an open connection. */
    CONNECTED_ELSEWHERE,
    /**
     * The server has not recognised the client since a change of leader or a restart. The client may still be alive.
     */
    NOT_SEEN,
    /** The grant's connection has closed, and the client holds no lock on an open connection. */
    GONE
}
