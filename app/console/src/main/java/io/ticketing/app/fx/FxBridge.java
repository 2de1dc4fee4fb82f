package io.ticketing.app.fx;

import io.ticketing.app.state.Changes;
import io.ticketing.app.state.ConsoleState;
import io.ticketing.app.state.Store;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import javafx.application.Platform;

/**
 * The way from the state thread to the JavaFX thread, and the only one. However many steps are made, at most one hop is
 * pending; it takes along all that has been gathered by the time it runs. After a calm it runs at once, and then as often as
 * times move on the screen: a server with thousands of events a second would otherwise have its tables drawn for each pulse.
 */
public final class FxBridge implements AutoCloseable {
    private static final int MOST_EVENTS = 20_000;

    private final FrameCollector collector = new FrameCollector(MOST_EVENTS);
    private final AtomicBoolean hopPending = new AtomicBoolean();
    private final List<Consumer<Frame>> views = new CopyOnWriteArrayList<>();
    private final Store.Subscription subscription;
    private volatile long deliveredNanos = System.nanoTime() - Ticker.EVERY_NANOS;

    /** Listens to this store until closed. On the JavaFX thread. */
    public FxBridge(Store store) {
        this.subscription = store.listen(this::onStep);
        collector.add(store.state(), Changes.NONE);
    }

    /** Every frame goes to this view too, on the JavaFX thread, where this is called as well. */
    public void show(Consumer<Frame> view) {
        views.add(view);
    }

    private void onStep(ConsoleState state, Changes changes) {
        collector.add(state, changes);
        if (hopPending.compareAndSet(false, true)) {
            long earlyNanos = deliveredNanos + Ticker.EVERY_NANOS - System.nanoTime();
            CompletableFuture.delayedExecutor(earlyNanos, TimeUnit.NANOSECONDS, Platform::runLater)
                    .execute(this::deliver);
        }
    }

    /** Runs a task on the JavaFX thread, for what a worker has finished. From any thread. */
    public static void later(Runnable task) {
        Platform.runLater(task);
    }

    private void deliver() {
        deliveredNanos = System.nanoTime();
        hopPending.set(false);
        Frame frame = collector.take();
        views.forEach(view -> view.accept(frame));
    }

    /** No view gets a frame after this, not even one that is on its way. */
    @Override
    public void close() {
        subscription.close();
        views.clear();
    }
}
