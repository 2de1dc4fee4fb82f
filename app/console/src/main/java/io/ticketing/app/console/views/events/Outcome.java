package io.ticketing.app.console.views.events;

import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.observer.ReportedEvent;

/** What a line of the event list reports: how a request has ended, or why it has no outcome yet. */
enum Outcome {
    /** The server has the request, and has neither answered nor queued it. In a cluster this lasts until the commit. */
    PENDING,
    WAITING,
    /** The console has seen no outcome, and may have missed it. */
    UNKNOWN,
    GRANTED,
    TIMED_OUT,
    BUSY,
    DISCONNECTED,
    RELEASED,
    /** The server knows that the release came from another client than the holder. */
    FORCED,
    WRONG_TOKEN,
    /** The release named a current token, but not exactly the set of keys that the token holds. */
    WRONG_KEYS,
    NOT_HELD,
    /** The client sent the release only to keep its connection open. */
    KEEP_ALIVE,
    EXPIRED,
    UNDELIVERED;

    /** Returns the outcome of a request whose latest event this is. */
    static Outcome of(ReportedEvent event) {
        return switch (event.kind()) {
            case ACQUIRE_REQUESTED, RELEASE_REQUESTED -> PENDING;
            case QUEUED -> WAITING;
            case GRANTED -> GRANTED;
            case TIMED_OUT -> TIMED_OUT;
            case BUSY -> BUSY;
            case WAITER_DROPPED -> DISCONNECTED;
            case RELEASED -> event.forced() ? FORCED : RELEASED;
            case NOT_CURRENT -> event.isKeepAlive() ? KEEP_ALIVE : ofRefusedRelease(event);
            case EXPIRED -> EXPIRED;
            case GRANT_RETURNED -> UNDELIVERED;
        };
    }

    private static Outcome ofRefusedRelease(ReportedEvent event) {
        if (event.currentToken() == 0) {
            return NOT_HELD;
        }
        return event.currentToken() == event.fencingToken() ? WRONG_KEYS : WRONG_TOKEN;
    }

    /** Returns whether a later event may still bring the request's real outcome. */
    boolean isOpen() {
        return this == PENDING || this == WAITING || this == UNKNOWN;
    }

    String label() {
        return Texts.forPackageOf(Outcome.class).text("outcome." + this);
    }
}
