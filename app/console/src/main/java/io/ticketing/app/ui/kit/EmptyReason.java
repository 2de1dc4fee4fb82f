package io.ticketing.app.ui.kit;

import io.ticketing.app.state.ConsoleState;
import java.util.Locale;

/** Why a table of what happens on a server is empty. Only a server that is seen may be called calm. */
public enum EmptyReason {
    /** No server is chosen. */
    NONE,
    /** The server, or the leader of the cluster, is not seen now. */
    UNSEEN,
    /** The server is seen, and there is nothing to list. */
    CALM;

    /** Returns the reason that holds in this state. */
    public static EmptyReason of(ConsoleState state) {
        if (state.target().isEmpty()) {
            return NONE;
        }
        return state.link().isLive() ? CALM : UNSEEN;
    }

    /** Returns the word by which a view names its strings for this reason, such as {@code unseen} in {@code empty.unseen.title}. */
    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }
}
