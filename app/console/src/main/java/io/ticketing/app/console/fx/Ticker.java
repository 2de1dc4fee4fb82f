package io.ticketing.app.console.fx;

import io.ticketing.app.operations.platform.Bugs;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import javafx.event.EventType;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.input.InputEvent;
import javafx.scene.input.MouseEvent;
import javafx.stage.Stage;

/**
 * Calls a window's listeners periodically on the JavaFX thread, as often as {@link TickPace} asks. Unlike an
 * {@code AnimationTimer}, it requests no pulse, so JavaFX lays out and renders only if a listener has changed
 * something. Use it only on the JavaFX thread.
 */
public final class Ticker {
    /** These events are no sign of a user, because they also occur when rows move under a resting pointer. */
    private static final Set<EventType<?>> CROSSINGS =
            Set.of(MouseEvent.MOUSE_ENTERED_TARGET, MouseEvent.MOUSE_EXITED_TARGET);

    private final LongSupplier shownNanos;
    private final TickPace pace = new TickPace(System.nanoTime());
    private final List<LongConsumer> whileHidden = new ArrayList<>();
    private final List<LongConsumer> whileOnScreen = new ArrayList<>();

    private final List<Runnable> dataListeners = new ArrayList<>();

    private boolean isRunning;
    private long tickedNanos = System.nanoTime() - TickPace.RESTING_NANOS;
    private long dataNanos = tickedNanos;
    private long dueNanos;

    /** Identifies the newest scheduled tick. Earlier ones do nothing when their time comes. */
    private long scheduled;

    /**
     * Creates a stopped ticker.
     *
     * @param shownNanos the clock whose time the listeners receive
     */
    public Ticker(LongSupplier shownNanos) {
        this.shownNanos = shownNanos;
    }

    /**
     * Asks for the highest rate of ticks for a moment, because the node shows an animation. Call it in every
     * tick for as long as the animation lasts. It does nothing for a node outside a scene.
     */
    public static void keepSmooth(Node moving) {
        of(moving).ifPresent(ticker -> ticker.hurry(TickPace.AFTER_MOVEMENT_NANOS));
    }

    /** Like {@link #keepSmooth}, but asks only for the rate that a countdown needs. */
    public static void keepCounting(Node countdown) {
        of(countdown).ifPresent(ticker -> {
            ticker.pace.countDownUntil(System.nanoTime() + TickPace.AFTER_MOVEMENT_NANOS);
            ticker.scheduleIfSooner();
        });
    }

    /** Returns whether the user only watches the node's window, and nothing in it moves or counts down. */
    public static boolean isCalm(Node node) {
        return of(node).filter(ticker -> ticker.pace.intervalNanos(System.nanoTime()) >= TickPace.CALM_NANOS)
                .isPresent();
    }

    private static Optional<Ticker> of(Node node) {
        return Optional.ofNullable(node.getScene())
                .map(scene -> (Ticker) scene.getProperties().get(Ticker.class));
    }

    /** Adapts the rate to the scene: to whether it is on the screen, to its moving parts and to the user's input. */
    public void follow(Scene scene) {
        scene.getProperties().put(Ticker.class, this);
        scene.addEventFilter(InputEvent.ANY, event -> {
            if (!CROSSINGS.contains(event.getEventType())) {
                hurry(TickPace.AFTER_INPUT_NANOS);
            }
        });
        scene.addPostLayoutPulseListener(() -> {
            pace.noteChange(System.nanoTime());
            scheduleIfSooner();
        });
        scene.widthProperty().addListener((_, _, _) -> hurry(TickPace.AFTER_INPUT_NANOS));
        scene.heightProperty().addListener((_, _, _) -> hurry(TickPace.AFTER_INPUT_NANOS));
        scene.windowProperty()
                .flatMap(window -> window instanceof Stage stage
                        ? stage.showingProperty().and(stage.iconifiedProperty().not())
                        : window.showingProperty())
                .orElse(false)
                .subscribe(isOnScreen -> {
                    pace.setOnScreen(isOnScreen);
                    hurry(TickPace.AFTER_INPUT_NANOS);
                });
    }

    /** Adds a listener that is called while the scene is on the screen. */
    public void onTick(LongConsumer listener) {
        whileOnScreen.add(listener);
    }

    /** Adds a listener that is called while the scene is off the screen, as in a minimised window. */
    public void onHiddenTick(LongConsumer listener) {
        whileHidden.add(listener);
    }

    /** Adds a listener that fetches new data before the other listeners run, on the screen or off it. */
    void onDataDue(Runnable listener) {
        dataListeners.add(listener);
    }

    public void start() {
        isRunning = true;
        schedule();
    }

    public void stop() {
        isRunning = false;
        scheduled++;
    }

    /** Runs at the highest rate for the given time, unless the scene is off the screen. */
    void hurry(long forNanos) {
        pace.hurryUntil(System.nanoTime() + forNanos);
        scheduleIfSooner();
    }

    private void scheduleIfSooner() {
        if (isRunning && tickedNanos + pace.intervalNanos(System.nanoTime()) - dueNanos < 0) {
            schedule();
        }
    }

    private void schedule() {
        long now = System.nanoTime();
        long mine = ++scheduled;
        dueNanos = tickedNanos + pace.intervalNanos(now);
        CompletableFuture.delayedExecutor(dueNanos - now, TimeUnit.NANOSECONDS, FxBridge::later)
                .execute(() -> {
                    if (mine == scheduled) {
                        tick();
                    }
                });
    }

    private void tick() {
        tickedNanos = System.nanoTime();
        try {
            boolean isDataDue = tickedNanos - dataNanos >= pace.dataIntervalNanos(tickedNanos);
            if (isDataDue) {
                dataNanos = tickedNanos;
            }
            callListeners(isDataDue);
        } finally {
            if (isRunning) {
                schedule();
            }
        }
    }

    void callListeners(boolean isDataDue) {
        List<Runnable> due = new ArrayList<>(isDataDue ? dataListeners : List.of());
        (pace.isOnScreen() ? whileOnScreen : whileHidden)
                .forEach(listener -> due.add(() -> listener.accept(shownNanos.getAsLong())));
        Bugs.callAll(due, Runnable::run);
    }
}
