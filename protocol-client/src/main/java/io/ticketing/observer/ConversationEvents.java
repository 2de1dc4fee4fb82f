package io.ticketing.observer;

import io.ticketing.observer.proto.HistoryPart;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.problem.Problem;

/** The callbacks from one connection to its observer session. They run on the session's event loop. */
interface ConversationEvents {
    void welcomed(Welcome welcome);

    void signal(Signal signal);

    /** Called with each part of the history, if the session has requested it. */
    default void history(HistoryPart part) {}

    /**
     * Called when the server refuses permanently or the port is not an observer port, so that a retry would fail too.
     */
    void refused(Problem problem);

    /** Called when the connection is lost. {@code hadWelcome} is true if the server had accepted the session. */
    void lost(Problem reason, boolean hadWelcome);
}
