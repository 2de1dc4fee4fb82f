package io.ticketing.app.ui.forcerelease;

import io.ticketing.app.state.ConsoleState;
import io.ticketing.app.ui.keys.LiveKeys;

/** A dialog that follows its locks while it is open. */
interface FollowingDialog {
    ReleaseQuestion question();

    void show();

    /** Takes the console's newest state. It is called at every frame and must be cheap. */
    void update(ConsoleState state);

    /** Looks at all keys on the worker. The result shows what it found, and is run on the JavaFX thread. */
    Runnable survey(LiveKeys keys);
}
