package io.ticketing.app.console.testing;

import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.kit.Languages;
import io.ticketing.app.console.shell.ConsoleWindow;
import io.ticketing.app.operations.settings.Settings.Language;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javafx.animation.AnimationTimer;
import javafx.application.Platform;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Labeled;
import javafx.scene.control.TableView;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import javafx.scene.robot.Robot;
import javafx.stage.Stage;
import javafx.stage.Window;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;
import org.testfx.api.FxRobot;
import org.testfx.api.FxToolkit;
import org.testfx.framework.junit5.ApplicationExtension;
import org.testfx.framework.junit5.Start;
import org.testfx.robot.Motion;
import org.testfx.service.query.EmptyNodeQueryException;
import org.testfx.service.query.NodeQuery;
import org.testfx.util.NodeQueryUtils;
import org.testfx.util.WaitForAsyncUtils;

/**
 * A TestFX extension and robot that waits for the window instead of for fixed times. It clicks a node once that is
 * visible and has stopped moving, types once a window has the focus, and returns when the result is laid out. Lookups
 * run on the JavaFX thread, because the scene could change under any other thread.
 */
public final class UiRobot extends ApplicationExtension {
    private static final long PATIENCE_MILLIS = 60_000;
    private static final int BEYOND_DOUBLE_CLICK_PIXELS = 20;
    private static final int MAX_PULSES_FOR_ROWS = 100;

    /** Runs the task on the JavaFX thread and returns its result. Any thread may call it. */
    public static <T> T onFx(Callable<T> task) {
        return WaitForAsyncUtils.waitForAsyncFx(PATIENCE_MILLIS, task);
    }

    /** Waits until the events that have arrived are handled, and a pulse has laid out the result. */
    public static void settle() {
        CompletableFuture<Boolean> pulsed = new CompletableFuture<>();
        Platform.runLater(() -> new AnimationTimer() {
            @Override
            public void handle(long pulseNanos) {
                stop();
                tick();
                // Complete later, because timers run before the layout pass of their pulse.
                Platform.runLater(() -> pulsed.complete(true));
            }
        }.start());
        pulsed.orTimeout(PATIENCE_MILLIS, TimeUnit.MILLISECONDS).join();
    }

    /** Waits until new tables have their final columns and rows. Showing a table, measuring its cells and hiding a column each take a pulse. */
    public static void settleTables() {
        for (int pulse = 0; pulse < 4; pulse++) {
            settle();
        }
        for (int pulse = 0; pulse < MAX_PULSES_FOR_ROWS && onFx(UiRobot::isAddingRows); pulse++) {
            settle();
        }
    }

    /** A long table gains a few rows in each pulse, until they reach its lower edge. */
    private static boolean isAddingRows() {
        return Window.getWindows().stream()
                .flatMap(window -> window.getScene().getRoot().lookupAll(".table-view > .virtual-flow").stream())
                .anyMatch(flow -> flow.getParent() instanceof TableView<?> table
                        && !table.getItems().isEmpty()
                        && flow.getBoundsInParent().getMaxY() + 1 < table.getHeight() - table.snappedBottomInset());
    }

    /** Triggers the console's periodic refresh, so that tests do not depend on when the next regular one happens. */
    private static void tick() {
        Window.getWindows().stream().limit(1).forEach(window -> {
            if (window.getScene().getRoot() instanceof ConsoleWindow console) {
                console.tick(System.nanoTime());
            }
        });
    }

    public static boolean isShown(FxRobot robot, String text) {
        return robot.lookup((Node node) -> node instanceof Labeled labeled && text.equals(labeled.getText()))
                .tryQuery()
                .isPresent();
    }

    @Override
    public void beforeEach(ExtensionContext context) throws Exception {
        // A node that a test waits for may not exist yet.
        Awaitility.ignoreExceptionByDefault(EmptyNodeQueryException.class);
        // Unlike TestFX, launch no Application. JavaFX keeps each one forever, and with it the test and its whole
        // console.
        FxToolkit.registerPrimaryStage();
        Object test = context.getRequiredTestInstance();
        for (Method start :
                AnnotationSupport.findAnnotatedMethods(test.getClass(), Start.class, HierarchyTraversalMode.TOP_DOWN)) {
            FxToolkit.setupStage(stage -> ReflectionSupport.invokeMethod(start, test, stage));
        }
        settle();
    }

    @Override
    public void afterEach(ExtensionContext context) throws Exception {
        closeWindows();
    }

    /** Closes all windows, and resets the language, which all tests in the JVM share. */
    static void closeWindows() {
        // Unlike onFx, this runs even if another thread has reported an exception. The last line throws that exception.
        CompletableFuture.runAsync(
                        () -> {
                            List.copyOf(Window.getWindows()).forEach(Window::hide);
                            Languages.choose(Language.SYSTEM);
                        },
                        Platform::runLater)
                .orTimeout(PATIENCE_MILLIS, TimeUnit.MILLISECONDS)
                .join();
        onFx(() -> null);
    }

    /** Waits for the layout, where TestFX would sleep. */
    @Override
    public FxRobot interact(Runnable action) {
        return interact(Executors.callable(action));
    }

    @Override
    public <T> FxRobot interact(Callable<T> action) {
        onFx(action);
        settle();
        return this;
    }

    @Override
    public NodeQuery lookup(String query) {
        return onFx(() -> super.lookup(query));
    }

    @Override
    public <T extends Node> NodeQuery lookup(Predicate<T> predicate) {
        return onFx(() -> super.lookup(predicate));
    }

    @Override
    public FxRobot clickOn(String query, Motion motion, MouseButton... buttons) {
        return clickWhenStill(query, () -> firstVisible(query).map(this::middleOf), buttons);
    }

    /** A table may give its cells to other rows at any time, so click a cell by its text instead. */
    @Override
    public FxRobot clickOn(Node node, Motion motion, MouseButton... buttons) {
        return clickWhenStill(
                onFx(node::toString),
                () -> Optional.of(node).filter(NodeQueryUtils.isVisible()).map(this::middleOf),
                buttons);
    }

    /** Clicks a point of a node, such as a part of a drawing. The coordinates are the node's own. */
    public FxRobot clickAt(String query, double x, double y) {
        return clickWhenStill(query, () -> firstVisible(query).map(node -> node.localToScreen(x, y)));
    }

    private Optional<Node> firstVisible(String query) {
        return lookup(query).match(NodeQueryUtils.isVisible()).tryQuery();
    }

    private Point2D middleOf(Node node) {
        return point(node).query();
    }

    private FxRobot clickWhenStill(String name, Supplier<Optional<Point2D>> target, MouseButton... buttons) {
        // Move the pointer away first. Otherwise two clicks on one spot would be a double click, but only on a fast
        // machine.
        if (onFx(() -> pointAt(target.get()))) {
            input(robot -> robot.mouseMove(robot.getMousePosition().add(BEYOND_DOUBLE_CLICK_PIXELS, 0)));
        }

        MouseButton[] clicked = buttons.length == 0 ? new MouseButton[] {MouseButton.PRIMARY} : buttons;
        await(name + " is visible and stands still")
                .until(() -> clickIfStill(target, clicked), Optional::isPresent)
                .orElseThrow()
                .await();
        settle();
        return this;
    }

    private static Optional<InputDelivery> clickIfStill(Supplier<Optional<Point2D>> target, MouseButton[] buttons) {
        settle();
        return onFx(() -> pointAt(target.get())
                ? Optional.of(InputDelivery.send(robot -> robot.mouseClick(buttons)))
                : Optional.empty());
    }

    /** Moves the pointer to the target, if it exists. Returns whether the pointer was already there. */
    private static boolean pointAt(Optional<Point2D> target) {
        Robot robot = new Robot();
        Point2D before = robot.getMousePosition();
        target.ifPresent(robot::mouseMove);
        return target.filter(place -> place.distance(before) < 2).isPresent();
    }

    /** Presses and releases the keys in one step, because a key that stays down on a busy machine would repeat. */
    @Override
    public FxRobot push(KeyCode... combination) {
        focusedScene();
        InputDelivery keys = onFx(() -> InputDelivery.send(robot -> {
            List.of(combination).forEach(robot::keyPress);
            List.of(combination).reversed().forEach(robot::keyRelease);
        }));
        keys.await();
        settle();
        return this;
    }

    @Override
    public FxRobot type(KeyCode... keys) {
        List.of(keys).forEach(this::push);
        return this;
    }

    @Override
    public FxRobot write(String text) {
        Scene scene = focusedScene();
        text.chars().forEach(letter -> robotContext()
                .getBaseRobot()
                .typeKeyboard(scene, letter == '\n' ? KeyCode.ENTER : KeyCode.UNDEFINED, Character.toString(letter)));
        settle();
        return this;
    }

    /** Focuses the newest window and returns its scene. A virtual screen has no window manager that would do this. */
    private static Scene focusedScene() {
        Window newest = onFx(() -> Window.getWindows().stream()
                .filter(Stage.class::isInstance)
                .toList()
                .getLast());
        await("the focus")
                .until(() -> onFx(() -> {
                    boolean focused = newest.isFocused();
                    if (!focused) {
                        newest.requestFocus();
                    }
                    return focused;
                }));
        return newest.getScene();
    }

    private static void input(Consumer<Robot> action) {
        WaitForAsyncUtils.waitForAsyncFx(PATIENCE_MILLIS, () -> action.accept(new Robot()));
        settle();
    }
}
