package io.ticketing.app.teaching;

/**
 * A client as it is drawn in the teaching picture of a lock.
 *
 * @param staleToken the unsigned token of a grant that expired without the client's knowledge; 0 for none
 */
public record Person(String name, Status status, long staleToken) {
    /**
     * The last thing that happened to a client, if its position in the picture (as holder or waiter) does not show
     * that.
     */
    public enum Status {
        NONE,
        TIMED_OUT,
        BUSY,
        RELEASED,
        NOT_CURRENT,
        DISCONNECTED,
        PAUSED
    }

    /** Returns a client with no status and no stale token. */
    public static Person named(String name) {
        return new Person(name, Status.NONE, 0);
    }
}
