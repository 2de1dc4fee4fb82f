package io.ticketing.observer;

import io.ticketing.observer.proto.HistoryPart;
import io.ticketing.observer.proto.JournalPart;
import io.ticketing.observer.proto.JournalReceipt;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.problem.Problem;

/**
 * The callbacks through which one connection reports to the observer client, which watches a server across reconnects.
 * They run on that client's event loop.
 */
interface ConversationEvents {
    void welcomed(Welcome welcome);

    void signal(Signal signal);

    /** Called after each part of a snapshot except the last. */
    void progress(SnapshotProgress progress);

    /** Called with each chunk of the server's recorded history, if the history was requested. */
    default void history(HistoryPart part) {}

    /** Called with each part of the journal, if that was requested. The node made it at {@code asOfNanos}. */
    default void journal(JournalPart part, long asOfNanos) {}

    default void receipt(JournalReceipt receipt) {}

    /**
     * Called when the server refuses permanently, or when the port does not speak the observer protocol, so that a
     * retry would fail too.
     */
    void refused(Problem problem);

    /** Called when the connection is lost. {@code hadWelcome} is true if the server had accepted the session. */
    void lost(Problem reason, boolean hadWelcome);
}
