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

    /**
     * Has the view say {@code empty.none}, {@code empty.unseen} or {@code empty.calm} of its strings. On the JavaFX thread.
     *
     * @param connectText the label of the button that is offered while no server is chosen
     */
    public void explainIn(EmptyView empty, String connectText, Runnable connect) {
        empty.say("empty." + name().toLowerCase(Locale.ROOT));
        empty.offer(this == NONE ? connectText : "", connect);
    }
}
