package io.ticketing.observer;

/** Contains the states of a {@link ReportedKey}. */
public final class ObservedKey {
    private ObservedKey() {}

    /** Describes whether a key is held. */
    public enum Holding {
        /** The key is held, and the server has not reported that the lease has ended. */
        HELD,
        /** The lease has ended, but the server has not yet removed the key or granted it again. */
        EXPIRED,
        /** Nobody holds the key. Its waiters are waiting for other keys of their sets. */
        FREE
    }
}
