package io.ticketing.app.release;

/** What the server's table of keys shows about the client that holds a lock, from the most alive to the least. */
public enum HolderState {
    /** The connection that was granted the lock is open. */
    CONNECTED,
    /** That connection has closed, but the same client holds another lock over an open one. */
    CONNECTED_ELSEWHERE,
    /** The server has not recognised the client since a change of leader or a restart. The client may well be alive. */
    NOT_SEEN,
    /** The connection has closed, and the client holds no lock over an open one. */
    GONE
}
