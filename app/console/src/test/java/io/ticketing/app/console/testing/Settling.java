package io.ticketing.app.console.testing;

import com.sun.javafx.tk.Toolkit;
import io.ticketing.app.console.fx.TestTicks;
import io.ticketing.app.console.shell.ConsoleWindow;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import javafx.application.Platform;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Labeled;
import javafx.stage.Window;
import org.junit.platform.commons.util.ExceptionUtils;
import org.testfx.util.WaitForAsyncUtils;

/**
 * Brings all windows up to date with everything that has happened so far. Each round refreshes the windows, lays them
 * out, and lets their {@link Backstage} finish its work. The windows have settled when a round changes nothing.
 */
final class Settling {
    /**
     * A window with live traffic or an animation changes in every round. Each round takes all work one hop further, and
     * no chain of hops is this long, so what remains after these rounds has happened since the first one.
     */
    private static final int MAX_ROUNDS = 10;

    /** A long table gains only a few rows in each pulse. */
    private static final int MAX_PULSES = 100;

    private static final long PATIENCE_SECONDS = 180;

    private record Round(int layout, List<Object> progress) {}

    private Settling() {}

    /** Does nothing on the JavaFX thread, where a task sees the windows as they were when it began. */
    static void settle() {
        if (!Platform.isFxApplicationThread() && !repeatUntilSame(MAX_ROUNDS, Settling::round)) {
            repeatUntilSame(MAX_PULSES, () -> onFxAtOnce(Settling::layOut));
        }
    }

    private static <T> boolean repeatUntilSame(int maxTimes, Supplier<T> step) {
        T last = step.get();
        for (int times = 1; times < maxTimes; times++) {
            T next = step.get();
            if (next.equals(last)) {
                return true;
            }
            last = next;
        }
        return false;
    }

    private static Round round() {
        List<Backstage> backstages = new ArrayList<>();
        int layout = onFxAtOnce(() -> {
            for (Window window : List.copyOf(Window.getWindows())) {
                if (window.getScene().getRoot() instanceof ConsoleWindow console) {
                    backstages.add(Backstage.of(console));
                    backstages.getLast().endPauses();
                    TestTicks.tickNow(window.getScene());
                }
            }
            return layOut();
        });
        return new Round(layout, backstages.stream().map(Backstage::finishWork).toList());
    }

    /** Runs a pulse without waiting for its timer, and returns a hash of what the windows then show. */
    private static int layOut() {
        Toolkit.getToolkit().firePulse();
        return Window.getWindows().stream()
                .map(window -> hashOf(window.getScene().getRoot()))
                .toList()
                .hashCode();
    }

    /** Counts whole pixels, because the bar of a lease shrinks a little in every round. */
    private static int hashOf(Node node) {
        if (!node.isVisible()) {
            return 0;
        }
        Bounds size = node.getLayoutBounds();
        int hash = Objects.hash(
                node,
                (int) node.getLayoutX(),
                (int) node.getLayoutY(),
                (int) size.getWidth(),
                (int) size.getHeight(),
                node instanceof Labeled labeled ? labeled.getText() : "");
        if (node instanceof Parent parent) {
            for (Node child : parent.getChildrenUnmodifiable()) {
                hash = 31 * hash + hashOf(child);
            }
        }
        return hash;
    }

    /** Runs the task on the JavaFX thread. It first throws any exception that has ended another thread or task. */
    static <T> T onFxAtOnce(Callable<T> task) {
        FutureTask<T> result = new FutureTask<>(task);
        try {
            if (Platform.isFxApplicationThread()) {
                result.run();
            } else {
                var _ = WaitForAsyncUtils.asyncFx(result);
            }
            return result.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException | InterruptedException | TimeoutException thrown) {
            Throwable cause = thrown instanceof ExecutionException ? thrown.getCause() : thrown;
            throw ExceptionUtils.throwAsUncheckedException(cause);
        }
    }
}
