package io.ticketing.observer;

import io.ticketing.observer.proto.JournalDepth;
import io.ticketing.observer.proto.JournalPart;
import io.ticketing.observer.proto.JournalReceipt;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.observer.proto.WriteJournal;

/**
 * The journal of the node that an observer session watches. It shares that session's connection. This interface is
 * internal. Any thread may call its methods, which return at once.
 */
public interface JournalSession {
    /** Stands for a session that cannot reach a journal. */
    JournalSession NONE = new JournalSession() {
        @Override
        public void readJournal(JournalDepth depth, Listener listener) {}

        @Override
        public void writeJournal(WriteJournal write, byte[] token) {}
    };

    /** Is called on the session's thread, and must not block. */
    interface Listener {
        /** A connection has begun. The journal's entries follow from the start. */
        void connected(Welcome welcome);

        /** The node made this part at {@code asOfNanos} of the local monotonic clock. */
        void read(JournalPart part, long asOfNanos);

        void answered(JournalReceipt receipt);

        /** The connection or the session has ended, and no receipt follows for what was written on it. */
        void disconnected();
    }

    static JournalSession of(ObserverSession session) {
        return session instanceof JournalSession journal ? journal : NONE;
    }

    /** Reads and follows the journal on this connection and on every later one. Call it at most once. */
    void readJournal(JournalDepth depth, Listener listener);

    /**
     * Adds the proof to a write and sends it, unless the session has no connection to a journal. The listener gets the receipt.
     *
     * @param token the monitor token or a client token, which is proved and never sent; empty for none
     */
    void writeJournal(WriteJournal write, byte[] token);
}
