package io.ticketing.app.operations.recording.replay;

/** Updates the views while a recording is replayed. */
@FunctionalInterface
public interface ReplayListener {
    /** Shows the changes to the replay's state since the last call, and returns when they have been shown. */
    void show() throws InterruptedException;
}
