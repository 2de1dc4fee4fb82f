package io.ticketing.app.console.views.events;

import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.protocol.MatrixRow;

/** The kind of request that an event belongs to. */
enum RequestType {
    ACQUIRE,
    RELEASE,
    /** No request caused the event, as with an expiry. */
    NONE;

    static RequestType of(ReportedEvent event) {
        return switch (event.kind()) {
            case ACQUIRE_REQUESTED, QUEUED, GRANTED, TIMED_OUT, BUSY, WAITER_DROPPED -> ACQUIRE;
            case RELEASE_REQUESTED, RELEASED, NOT_CURRENT -> RELEASE;
            case EXPIRED, GRANT_RETURNED -> NONE;
        };
    }

    /** Returns whether the event is the arrival of a request, which is always the request's first event. */
    static boolean isArrival(ReportedEvent event) {
        return event.kind() == ObservedEvent.Kind.ACQUIRE_REQUESTED
                || event.kind() == ObservedEvent.Kind.RELEASE_REQUESTED;
    }

    /** Returns whether the event shows that its request waits, or has waited, in a queue. */
    static boolean wasQueued(ReportedEvent event) {
        return event.row() == MatrixRow.A4 || event.kind() == ObservedEvent.Kind.WAITER_DROPPED;
    }

    String label() {
        return this == NONE ? "" : Texts.forPackageOf(RequestType.class).text("request." + this);
    }
}
