package io.ticketing.app.console.views.keys.forcerelease;

import io.ticketing.app.console.views.keys.LiveKeys;
import io.ticketing.app.operations.state.ConsoleState;

/** A force-release dialog that keeps the state of its locks up to date while it is open. */
interface LiveReleaseDialog {
    ReleaseConfirmation question();

    void show();

    /** Updates the dialog from the console's newest state. It is called many times per second and must be cheap. */
    void update(ConsoleState state);

    /**
     * Examines all keys on the worker thread. Returns a task that shows the result and must run on the JavaFX thread.
     */
    Runnable examineKeys(LiveKeys keys);
}
