package io.ticketing.app.learn.simulation;

/** What a resource decides about a read or a write. */
public enum Verdict {
    ACCEPTED,
    REJECTED;

    public static Verdict of(boolean isAccepted) {
        return isAccepted ? ACCEPTED : REJECTED;
    }
}
