package io.ticketing.observer;

/**
 * A session that watches one server. It connects in the background, reconnects after a lost connection, and reports
 * {@link Signal}s in order on one thread. Implementations are thread-safe.
 */
public interface ObserverSession extends AutoCloseable {
    /**
     * Replaces the subscription. A new {@link Signal.Snapshot} follows, even if the subscription is unchanged. If only
     * the watched queues differ, the current stream continues without a snapshot.
     */
    void subscribe(ObserverSubscription subscription);

    /** Closes the session. No signal is delivered after this method returns. */
    @Override
    void close();
}
