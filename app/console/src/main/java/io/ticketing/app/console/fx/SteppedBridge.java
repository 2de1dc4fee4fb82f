package io.ticketing.app.console.fx;

import io.ticketing.app.operations.state.Changes;
import io.ticketing.app.operations.state.Store;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import javafx.application.Platform;

/**
 * Delivers the state changes of a replayed recording to the JavaFX thread. Changes are delivered only on request, so
 * the view never shows an intermediate state. The caller waits for the view, so no event is dropped.
 */
public final class SteppedBridge {
    /**
     * This limit is higher than the number of events that a replay ever produces between two calls of {@link #show}.
     */
    private static final int MAX_EVENTS = 200_000;

    private final FrameCollector collector = new FrameCollector(MAX_EVENTS);
    private final Semaphore shown = new Semaphore(0);
    private final Consumer<Frame> view;

    /** Creates a bridge that starts to listen to the store at once. */
    public SteppedBridge(Store store, Consumer<Frame> view) {
        this.view = view;
        collector.add(store.state(), Changes.NONE);
        var _ = store.listen(collector::add);
    }

    /**
     * Delivers all changes since the last call, and blocks until the view has processed them. Do not call it on the
     * JavaFX thread.
     */
    public void show() throws InterruptedException {
        Platform.runLater(() -> {
            try {
                view.accept(collector.take());
            } finally {
                shown.release();
            }
        });
        shown.acquire();
    }
}
