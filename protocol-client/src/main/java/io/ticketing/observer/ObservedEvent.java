package io.ticketing.observer;

/** Contains the kinds of a {@link ReportedEvent}. */
public final class ObservedEvent {
    private ObservedEvent() {}

    /** The kinds of events. */
    public enum Kind {
        ACQUIRE_REQUESTED,
        RELEASE_REQUESTED,
        QUEUED,
        GRANTED,
        TIMED_OUT,
        BUSY,
        RELEASED,
        NOT_CURRENT,
        EXPIRED,
        WAITER_DROPPED,
        GRANT_RETURNED
    }
}
