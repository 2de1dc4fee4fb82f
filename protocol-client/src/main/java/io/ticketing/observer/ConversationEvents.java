package io.ticketing.observer;

import io.ticketing.observer.proto.HistoryPart;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.problem.Problem;

/** What a conversation tells its session, on the session's loop. */
interface ConversationEvents {
    void welcomed(Welcome welcome);

    void signal(Signal signal);

    /** Comes only to those who asked for it. */
    default void history(HistoryPart part) {}

    /** The server refused for good, or is no observer port; another attempt would end alike. */
    void refused(Problem problem);

    /** The connection is gone; {@code hadWelcome} tells whether it had worked. */
    void lost(Problem reason, boolean hadWelcome);
}
