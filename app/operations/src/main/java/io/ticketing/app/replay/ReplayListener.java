package io.ticketing.app.replay;

/** Those who look at a store that is replayed. */
@FunctionalInterface
public interface ReplayListener {
    /** Lets them see what the store has told since the last call; returns when they have. */
    void show() throws InterruptedException;
}
