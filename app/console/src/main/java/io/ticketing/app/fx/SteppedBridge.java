package io.ticketing.app.fx;

import io.ticketing.app.state.Changes;
import io.ticketing.app.state.Store;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import javafx.application.Platform;

/**
 * The way to the JavaFX thread for what is replayed: a frame goes only when it is asked for, so that nothing half-way is seen, and
 * the one who asks waits for the view, so that nothing is left out.
 */
public final class SteppedBridge {
    /** More than are ever told between two calls. */
    private static final int MOST_EVENTS = 200_000;

    private final FrameCollector collector = new FrameCollector(MOST_EVENTS);
    private final Semaphore shown = new Semaphore(0);
    private final Consumer<Frame> view;

    /** Listens to this store from now on. */
    public SteppedBridge(Store store, Consumer<Frame> view) {
        this.view = view;
        collector.add(store.state(), Changes.NONE);
        var _ = store.listen(collector::add);
    }

    /** Has the view see all that came since the last call; returns when it has. Not on the JavaFX thread. */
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
