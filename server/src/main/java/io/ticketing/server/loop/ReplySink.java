package io.ticketing.server.loop;

import io.ticketing.server.lock.Effect;
import io.ticketing.server.lock.Requester;

/**
 * Receives the replies for one connection. It is called only on the loop thread, and buffers the replies until
 * {@link #flush}.
 */
public interface ReplySink {
    /** Buffers the reply to a request. */
    void reply(Effect.Reply reply);

    /**
     * Buffers a grant that must not be sent after the given time on the loop's clock. A sink without a socket may ignore
     * that time.
     */
    default void grant(Effect.Granted grant, long sendByNanos) {
        reply(grant);
    }

    /**
     * Buffers a reply saying that a request was not served.
     *
     * @param isAcquire true for an acquire, false for a release
     */
    void notServed(Requester requester, boolean isAcquire, NotServed why);

    /** Records that a request of this connection may have taken effect, and that its reply will come later or never. */
    default void mayHaveServed() {}

    /** Returns the number of unanswered acquires, or 0 if this sink does not count them. */
    default int waiting() {
        return 0;
    }

    /** Buffers a notification that the leader has changed. */
    void leaderChanged(int slot);

    /**
     * Sends the buffered replies. It is called once for each batch of commands that produced a reply for this
     * connection.
     */
    void flush();
}
