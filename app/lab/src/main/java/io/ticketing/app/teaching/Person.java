package io.ticketing.app.teaching;

/**
 * A client on the stage.
 *
 * @param staleToken unsigned: of a grant that has expired without the client knowing; 0 for none
 */
public record Person(String name, Status status, long staleToken) {
    /** What last happened to a client, where its place on the stage does not show it. */
    public enum Status {
        NONE,
        TIMED_OUT,
        BUSY,
        RELEASED,
        NOT_CURRENT,
        DISCONNECTED,
        PAUSED
    }

    /** One of whom there is nothing to say. */
    public static Person named(String name) {
        return new Person(name, Status.NONE, 0);
    }
}
