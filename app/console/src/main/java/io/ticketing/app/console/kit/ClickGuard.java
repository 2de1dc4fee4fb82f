package io.ticketing.app.console.kit;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import javafx.event.ActionEvent;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.control.ButtonBase;
import javafx.scene.input.MouseEvent;

/**
 * Keeps a click that was meant for something else from pressing a button. The button ignores the mouse for a moment after
 * it has appeared, has moved, has been uncovered, has been pressed or has got another object. So a double click never
 * both asks a question and answers it. Use this class only on the JavaFX thread.
 */
public final class ClickGuard {
    /** Nobody reads a new button and clicks it sooner, so an earlier click was already on its way. */
    public static final long REACTION_NANOS = TimeUnit.MILLISECONDS.toNanos(600);

    /** A text beside the button may push it by this many pixels, and the pointer is still on the same button. */
    private static final double MAX_DRIFT = 8;

    private final ButtonBase button;
    private final Supplier<?> object;
    private final LongSupplier nanoTime;
    private Optional<Sight> sight = Optional.empty();

    private record Sight(Object object, Point2D place, long sinceNanos) {}

    private ClickGuard(ButtonBase button, Supplier<?> object, LongSupplier nanoTime) {
        this.button = button;
        this.object = object;
        this.nanoTime = nanoTime;
    }

    /** Guards a button whose object does not change by itself, and returns it. */
    public static <B extends ButtonBase> B protect(B button) {
        protect(button, () -> button, System::nanoTime);
        return button;
    }

    /**
     * Guards the button.
     *
     * @param object supplies what the button would act on now, which is compared with {@code equals}
     * @param nanoTime a clock that runs in real time
     */
    public static void protect(ButtonBase button, Supplier<?> object, LongSupplier nanoTime) {
        ClickGuard guard = new ClickGuard(button, object, nanoTime);
        Runnable look = guard::look;
        button.getProperties().put(ClickGuard.class, guard);
        button.sceneProperty().subscribe((before, scene) -> {
            guard.sight = Optional.empty();
            if (before != null) {
                before.removePostLayoutPulseListener(look);
            }
            if (scene != null) {
                scene.addPostLayoutPulseListener(look);
            }
        });
        Overlays.follow(button, guard::startOver);
        button.addEventFilter(ActionEvent.ACTION, _ -> guard.startOver());
        button.addEventFilter(MouseEvent.MOUSE_PRESSED, event -> {
            // The first half of a double click may have removed what covered the button.
            if (event.getClickCount() > 1 || !takesClicks(button)) {
                event.consume();
            }
        });
        // The object may also change while the mouse button is down.
        button.addEventFilter(MouseEvent.MOUSE_RELEASED, _ -> {
            if (!takesClicks(button)) {
                button.disarm();
            }
        });
    }

    /** Returns whether a click would press this node now. That is always so for a node without a guard. */
    public static boolean takesClicks(Node node) {
        if (!(node.getProperties().get(ClickGuard.class) instanceof ClickGuard guard)) {
            return true;
        }
        guard.look();
        return guard.sight
                .filter(seen -> guard.nanoTime.getAsLong() - seen.sinceNanos() >= REACTION_NANOS)
                .isPresent();
    }

    private void startOver() {
        sight = Optional.empty();
        look();
    }

    private void look() {
        if (!isShown()) {
            sight = Optional.empty();
            return;
        }
        Object now = object.get();
        Point2D place = button.localToScene(0, 0);
        if (sight.filter(seen -> seen.object().equals(now) && seen.place().distance(place) <= MAX_DRIFT)
                .isEmpty()) {
            sight = Optional.of(new Sight(now, place, nanoTime.getAsLong()));
        }
    }

    private boolean isShown() {
        for (Node node = button; node != null; node = node.getParent()) {
            if (!node.isVisible()) {
                return false;
            }
        }
        return true;
    }
}
