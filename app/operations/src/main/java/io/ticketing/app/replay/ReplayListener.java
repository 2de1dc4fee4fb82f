package io.ticketing.app.replay;

/** Updates the views of a store that is being replayed. */
@FunctionalInterface
public interface ReplayListener {
    /** Shows the store's changes since the last call, and returns when they have been shown. */
    void show() throws InterruptedException;
}
