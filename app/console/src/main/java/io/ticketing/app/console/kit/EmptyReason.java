package io.ticketing.app.console.kit;

import io.ticketing.app.operations.state.ConsoleState;
import java.util.Locale;

/**
 * The reason why a table of server activity is empty. The console may claim that nothing is happening only while it
 * receives current data from the server.
 */
public enum EmptyReason {
    /** No server is chosen. */
    NONE,
    /** The server, or the leader of the cluster, is not being observed at the moment. */
    UNSEEN,
    /** The server is being observed, and there is nothing to list. */
    CALM;

    /** Returns the reason that applies in the given state. */
    public static EmptyReason of(ConsoleState state) {
        if (state.target().isEmpty()) {
            return NONE;
        }
        return state.link().isLive() ? CALM : UNSEEN;
    }

    /** Returns this reason's part of a view's resource keys, such as {@code unseen} in {@code empty.unseen.title}. */
    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }
}
