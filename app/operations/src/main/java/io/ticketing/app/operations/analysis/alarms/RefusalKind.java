package io.ticketing.app.operations.analysis.alarms;

import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ReportedEvent;

/** The ways in which an acquire can be refused. */
public enum RefusalKind {
    /** The B reply: a server limit has been reached. */
    BUSY("busy-rate", ObservedEvent.Kind.BUSY),
    /** The T reply: the wait timed out, or the request did not want to wait. */
    TIMED_OUT("timeout-rate", ObservedEvent.Kind.TIMED_OUT);

    private final String text;
    private final ObservedEvent.Kind kind;

    RefusalKind(String text, ObservedEvent.Kind kind) {
        this.text = text;
        this.kind = kind;
    }

    String text() {
        return text;
    }

    boolean is(ReportedEvent event) {
        return event.kind() == kind;
    }

    /** Returns whether an event is the reply to an acquire, whether it is a grant or a refusal. */
    static boolean isAnswer(ReportedEvent event) {
        return switch (event.kind()) {
            case GRANTED, TIMED_OUT, BUSY -> true;
            case ACQUIRE_REQUESTED,
                    RELEASE_REQUESTED,
                    QUEUED,
                    RELEASED,
                    NOT_CURRENT,
                    EXPIRED,
                    WAITER_DROPPED,
                    GRANT_RETURNED -> false;
        };
    }
}
