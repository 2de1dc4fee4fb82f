package io.ticketing.app.console.fx;

import javafx.scene.Scene;

/** Saves tests the wait for a window's next tick. */
public final class TestTicks {
    private TestTicks() {}

    /** Delivers the new data to the scene and refreshes it. Call it on the JavaFX thread. */
    public static void tickNow(Scene scene) {
        if (scene.getProperties().get(Ticker.class) instanceof Ticker ticker) {
            // A window without input skips refreshes, but tests also change it without input.
            Ticker.keepSmooth(scene.getRoot());
            ticker.callListeners(true);
        }
    }
}
