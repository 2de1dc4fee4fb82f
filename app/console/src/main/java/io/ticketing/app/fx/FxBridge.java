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
 * The only path from the thread that updates the console's state to the JavaFX thread. At most one delivery is pending
 * at a time, and it carries all changes collected until it runs.
 *
 * <p>After a quiet period a delivery runs at once. Further deliveries are throttled to the rate of the {@link Ticker},
 * because a server with thousands of events per second would otherwise cause the tables to be redrawn in every pulse.
 */
public final class FxBridge implements AutoCloseable {
    private static final int MAX_EVENTS = 20_000;

    private final FrameCollector collector = new FrameCollector(MAX_EVENTS);
    private final AtomicBoolean deliveryPending = new AtomicBoolean();
    private final List<Consumer<Frame>> views = new CopyOnWriteArrayList<>();
    private final Store.Subscription subscription;
    private volatile long deliveredNanos = System.nanoTime() - Ticker.INTERVAL_NANOS;

    /** Creates a bridge that listens to state changes until the bridge is closed. Call it on the JavaFX thread. */
    public FxBridge(Store store) {
        this.subscription = store.listen(this::onStep);
        collector.add(store.state(), Changes.NONE);
    }

    /**
     * Adds a view that receives every frame (batch of state changes) on the JavaFX thread. Call it on the JavaFX
     * thread.
     */
    public void addView(Consumer<Frame> view) {
        views.add(view);
    }

    private void onStep(ConsoleState state, Changes changes) {
        collector.add(state, changes);
        if (deliveryPending.compareAndSet(false, true)) {
            long earlyNanos = deliveredNanos + Ticker.INTERVAL_NANOS - System.nanoTime();
            CompletableFuture.delayedExecutor(earlyNanos, TimeUnit.NANOSECONDS, Platform::runLater)
                    .execute(this::deliver);
        }
    }

    /** Runs a task on the JavaFX thread, typically to deliver a worker's result. Any thread may call it. */
    public static void later(Runnable task) {
        Platform.runLater(task);
    }

    private void deliver() {
        deliveredNanos = System.nanoTime();
        deliveryPending.set(false);
        Frame frame = collector.take();
        views.forEach(view -> view.accept(frame));
    }

    /** Stops the deliveries. No view receives changes afterwards, even if a delivery is already pending. */
    @Override
    public void close() {
        subscription.close();
        views.clear();
    }
}
