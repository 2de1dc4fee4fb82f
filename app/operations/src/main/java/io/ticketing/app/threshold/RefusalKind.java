package io.ticketing.app.threshold;

import io.ticketing.observer.ObservedEvent;

/** How an acquire is refused. */
public enum RefusalKind {
    /** B: a limit is reached. */
    BUSY("busy-rate", ObservedEvent.Kind.BUSY),
    /** T: the wait ended, or there was none. */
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

    boolean is(ObservedEvent event) {
        return event.kind() == kind;
    }

    /** Whether an event is an answer to an acquire, whatever it says. */
    static boolean isAnswer(ObservedEvent event) {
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
