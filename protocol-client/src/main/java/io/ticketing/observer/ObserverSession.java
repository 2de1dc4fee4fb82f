package io.ticketing.observer;

/**
 * A session that watches the locks of one server. It connects in the background, and reconnects after a lost
 * connection. It reports the server's data and the changes of the connection as {@link Signal}s, in order and on one
 * thread. Implementations are thread-safe.
 */
public interface ObserverSession extends AutoCloseable {
    /**
     * Replaces the subscription. A new {@link Signal.Snapshot} follows, even if the subscription is unchanged. If only
     * the set of keys whose queues are sent differs, the current stream continues without a snapshot.
     */
    void subscribe(ObserverSubscription subscription);

    /** Closes the session. Its listener is not called after this method returns. */
    @Override
    void close();
}
