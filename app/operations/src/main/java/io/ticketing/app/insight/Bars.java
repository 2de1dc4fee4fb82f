package io.ticketing.app.insight;

import io.ticketing.observer.ObservedEvent;

/** Makes bars of holds and waits. */
final class Bars {
    private Bars() {}

    static Bar hold(Hold hold, long toNanos, Bar.Ending outcome) {
        return new Bar(
                Bar.Kind.HOLD,
                hold.fencingToken(),
                hold.keys(),
                hold.owner(),
                hold.connection(),
                hold.address(),
                hold.fencingToken(),
                hold.handedOver() ? hold.previousToken() : 0,
                true,
                hold.sinceNanos(),
                toNanos,
                outcome);
    }

    /** Its grant was not seen; how long it was held came with its end. */
    static Bar unseenHold(ObservedEvent end, long fromNanos, Bar.Ending outcome) {
        return unseen(end, Bar.Kind.HOLD, fromNanos, outcome);
    }

    /** @param fencingToken with which it ended, or 0 */
    static Bar wait(Wait wait, long toNanos, Bar.Ending outcome, long fencingToken) {
        return new Bar(
                Bar.Kind.WAIT,
                wait.sequence(),
                wait.keys(),
                wait.owner(),
                wait.connection(),
                wait.address(),
                fencingToken,
                0,
                true,
                wait.sinceNanos(),
                toNanos,
                outcome);
    }

    static Bar unseenWait(ObservedEvent end, long fromNanos, Bar.Ending outcome) {
        return unseen(end, Bar.Kind.WAIT, fromNanos, outcome);
    }

    private static Bar unseen(ObservedEvent end, Bar.Kind kind, long fromNanos, Bar.Ending outcome) {
        return new Bar(
                kind,
                end.sequence(),
                end.keys(),
                end.owner(),
                end.connection(),
                end.address(),
                end.fencingToken(),
                0,
                false,
                fromNanos,
                end.atNanos(),
                outcome);
    }
}
