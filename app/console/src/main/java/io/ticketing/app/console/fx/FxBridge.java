package io.ticketing.app.console.fx;

import io.ticketing.app.operations.platform.Bugs;
import io.ticketing.app.operations.state.Changes;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.Store;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import javafx.application.Platform;

/**
 * The only path from the thread that updates the console's state to the JavaFX thread. The changes are collected, and
 * delivered as one frame with a tick of the window's {@link Ticker}, so that a busy server causes no more pulses
 * than a silent one. Changes that the user waits for, such as a new connection, speed up the ticks.
 */
public final class FxBridge implements AutoCloseable {
    /** A connection begins with up to 65,536 earlier events, which may all arrive while the window is built. */
    private static final int MAX_EVENTS = 100_000;

    /** With this many events waiting, a frame is delivered without a tick, so that a slow ticker loses no events. */
    private static final int MANY_EVENTS = 5_000;

    private final FrameCollector collector = new FrameCollector(MAX_EVENTS);
    private final AtomicBoolean hasChanges = new AtomicBoolean();
    private final AtomicInteger waitingEvents = new AtomicInteger();
    private final List<Consumer<Frame>> views = new CopyOnWriteArrayList<>();
    private final Ticker ticker;
    private final Store.Subscription subscription;
    private volatile ConsoleState previous;

    /** Creates a bridge that listens to state changes until the bridge is closed. Call it on the JavaFX thread. */
    public FxBridge(Store store, Ticker ticker) {
        this.ticker = ticker;
        this.previous = store.state();
        this.subscription = store.listen(this::onStep);
        collector.add(store.state(), Changes.NONE);
        ticker.onDataDue(this::deliver);
    }

    /** Adds a view that receives every frame on the JavaFX thread. Call it on the JavaFX thread. */
    public void addView(Consumer<Frame> view) {
        views.add(view);
    }

    private void onStep(ConsoleState state, Changes changes) {
        collector.add(state, changes);
        hasChanges.set(true);
        int before = waitingEvents.getAndAdd(changes.events().size());
        if (before < MANY_EVENTS && before + changes.events().size() >= MANY_EVENTS) {
            later(this::deliver);
        }
        if (changes.replaceAll() || isAwaited(previous, state)) {
            later(() -> ticker.hurry(TickPace.AFTER_MOVEMENT_NANOS));
        }
        previous = state;
    }

    private static boolean isAwaited(ConsoleState before, ConsoleState after) {
        return !before.target().equals(after.target())
                || !before.safeguards().equals(after.safeguards())
                || !before.requests().equals(after.requests())
                || before.link().isLive() != after.link().isLive()
                || before.nodes().arriving().isPresent()
                        != after.nodes().arriving().isPresent();
    }

    /** Runs a task on the JavaFX thread, typically to deliver a worker's result. Any thread may call it. */
    public static void later(Runnable task) {
        Platform.runLater(task);
    }

    /** Passes the changes that are waiting to the views at once. Call it on the JavaFX thread. */
    public void deliver() {
        waitingEvents.set(0);
        if (hasChanges.getAndSet(false)) {
            Frame frame = collector.take();
            Bugs.callAll(views, view -> view.accept(frame));
        }
    }

    /** Stops the deliveries. No view receives changes afterwards, even if a delivery is already pending. */
    @Override
    public void close() {
        subscription.close();
        views.clear();
    }

    /** Closes all windows and stops the application. */
    public static void exit() {
        Platform.exit();
    }
}
