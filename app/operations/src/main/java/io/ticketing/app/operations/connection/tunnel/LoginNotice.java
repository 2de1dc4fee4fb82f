package io.ticketing.app.operations.connection.tunnel;

import java.util.List;

/** Shows the user what a waiting login has printed, such as a link to open. Its methods never wait for the user. */
public interface LoginNotice {
    /** Shows these lines after the earlier ones. They contain no control characters. */
    void add(List<String> lines);

    /** Returns whether the user wants to stop the login. */
    default boolean isCancelled() {
        return false;
    }

    /** Takes the notice away, because the login no longer waits. It is called once. */
    default void withdraw() {}
}
