package io.ticketing.app.console.testing;

import static io.ticketing.app.console.testing.Settling.onFxAtOnce;
import static io.ticketing.app.console.testing.Settling.settle;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.kit.ClickGuard;
import io.ticketing.app.console.kit.Languages;
import io.ticketing.app.operations.settings.Settings.Language;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.application.Platform;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.DialogPane;
import javafx.scene.control.Labeled;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import javafx.scene.robot.Robot;
import javafx.stage.Stage;
import javafx.stage.Window;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;
import org.testfx.api.FxRobot;
import org.testfx.api.FxToolkit;
import org.testfx.framework.junit5.Start;
import org.testfx.service.query.EmptyNodeQueryException;
import org.testfx.service.query.NodeQuery;
import org.testfx.util.NodeQueryUtils;

/**
 * The only way from a test to its windows, and the JUnit extension that closes them. Every read and every input first
 * waits until the windows have {@linkplain Settling settled}, and an input also waits for its result. It offers none
 * of TestFX's own actions, which sleep for fixed times instead.
 */
public final class UiRobot implements BeforeEachCallback, AfterEachCallback {
    private static final long PATIENCE_MILLIS = 60_000;
    private static final int BEYOND_DOUBLE_CLICK_PIXELS = 20;

    private final FxRobot testFx = new FxRobot();

    /** Runs the task on the JavaFX thread once the windows have settled, and returns its result. Any thread may call it. */
    public static <T> T onFx(Callable<T> task) {
        settle();
        return onFxAtOnce(task);
    }

    public static boolean isShown(UiRobot robot, String text) {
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
        Stage stage = FxToolkit.registerPrimaryStage();
        Object test = context.getRequiredTestInstance();
        for (Method start :
                AnnotationSupport.findAnnotatedMethods(test.getClass(), Start.class, HierarchyTraversalMode.TOP_DOWN)) {
            interact(() -> ReflectionSupport.invokeMethod(start, test, stage));
        }
    }

    @Override
    public void afterEach(ExtensionContext context) {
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
        onFxAtOnce(() -> null);
    }

    /** Runs the action on the JavaFX thread. */
    public UiRobot interact(Runnable action) {
        onFx(Executors.callable(action));
        settle();
        return this;
    }

    public NodeQuery lookup(String query) {
        return confined(onFx(() -> testFx.lookup(query)));
    }

    public <T extends Node> NodeQuery lookup(Predicate<T> predicate) {
        return confined(onFx(() -> testFx.lookup(predicate)));
    }

    /** Returns the text of a label, a button or a field. */
    public String textOf(String query) {
        return onFx(() -> {
            Node node = lookup(query).query();
            return switch (node) {
                case TextInputControl field -> field.getText();
                case Labeled label -> label.getText();
                default -> node.getAccessibleText();
            };
        });
    }

    /** Returns the texts that the node shows, or none if there is no such node. */
    public List<String> textsOf(String query) {
        return onFx(() -> lookup(query).tryQuery().map(ShownTexts::of).orElse(List.of()));
    }

    /** Waits until one of the node's texts contains all these parts, and returns that text. */
    public String awaitText(String query, String... parts) {
        Predicate<String> fits = text -> Stream.of(parts).allMatch(text::contains);
        return await(query + " shows " + List.of(parts))
                .until(() -> textsOf(query), texts -> texts.stream().anyMatch(fits))
                .stream()
                .filter(fits)
                .findFirst()
                .orElseThrow();
    }

    public boolean isVisible(String query) {
        return onFx(() -> lookup(query).query().isVisible());
    }

    public boolean isDisabled(String query) {
        return onFx(() -> lookup(query).query().isDisabled());
    }

    /** Runs the further steps of a query on the JavaFX thread too, because the scene could change under any other. */
    private static NodeQuery confined(NodeQuery query) {
        return (NodeQuery) Proxy.newProxyInstance(
                NodeQuery.class.getClassLoader(), new Class<?>[] {NodeQuery.class}, (_, method, arguments) -> {
                    Object result = onFxAtOnce(() -> ReflectionSupport.invokeMethod(method, query, arguments));
                    return result instanceof NodeQuery next ? confined(next) : result;
                });
    }

    public UiRobot clickOn(String query) {
        return click(
                query,
                () -> firstVisible(query).filter(ClickGuard::takesClicks).map(this::middleOf),
                MouseButton.PRIMARY);
    }

    public UiRobot rightClickOn(String query) {
        return click(query, () -> firstVisible(query).map(this::middleOf), MouseButton.SECONDARY);
    }

    /** A table may give its cells to other rows at any time, so click a cell by its text instead. */
    public UiRobot clickOn(Node node) {
        return click(
                onFxAtOnce(node::toString),
                () -> Optional.of(node)
                        .filter(NodeQueryUtils.isVisible())
                        .filter(ClickGuard::takesClicks)
                        .map(this::middleOf),
                MouseButton.PRIMARY);
    }

    /** Clicks a point of a node, such as a part of a drawing. The coordinates are the node's own. */
    public UiRobot clickAt(String query, double x, double y) {
        return click(query, () -> firstVisible(query).map(node -> node.localToScreen(x, y)), MouseButton.PRIMARY);
    }

    /** Clicks a point of the screen. */
    public UiRobot clickOn(Point2D point) {
        return click(point.toString(), () -> Optional.of(point), MouseButton.PRIMARY);
    }

    private Optional<Node> firstVisible(String query) {
        return lookup(query).match(NodeQueryUtils.isVisible()).tryQuery();
    }

    private Point2D middleOf(Node node) {
        return testFx.point(node).query();
    }

    private UiRobot click(String name, Supplier<Optional<Point2D>> target, MouseButton button) {
        // Move the pointer away first. Otherwise two clicks on one spot would be a double click, but only on a fast
        // machine.
        if (onFx(() -> pointAt(target.get()))) {
            moveBy(BEYOND_DOUBLE_CLICK_PIXELS, 0);
        }
        await(name + " is visible and stands still")
                .until(() -> onFx(() -> clickIfStill(target.get(), button)), Optional::isPresent)
                .orElseThrow()
                .await();
        settle();
        return this;
    }

    private static Optional<InputDelivery> clickIfStill(Optional<Point2D> target, MouseButton button) {
        return pointAt(target) ? Optional.of(InputDelivery.send(robot -> robot.mouseClick(button))) : Optional.empty();
    }

    /** Moves the pointer to the target, if it exists. Returns whether the pointer was already there. */
    private static boolean pointAt(Optional<Point2D> target) {
        Robot robot = new Robot();
        Point2D before = robot.getMousePosition();
        target.ifPresent(robot::mouseMove);
        return target.filter(place -> place.distance(before) < 2).isPresent();
    }

    public UiRobot moveTo(Node node) {
        return interact(() -> new Robot().mouseMove(middleOf(node)));
    }

    /** Moves the pointer to a point of the screen. */
    public UiRobot moveTo(Point2D point) {
        return interact(() -> new Robot().mouseMove(point));
    }

    public UiRobot moveBy(double x, double y) {
        return moveTo(onFxAtOnce(() -> new Robot().getMousePosition().add(x, y)));
    }

    public UiRobot press(MouseButton button) {
        return send(robot -> robot.mousePress(button));
    }

    public UiRobot release(MouseButton button) {
        return send(robot -> robot.mouseRelease(button));
    }

    public UiRobot press(KeyCode modifier) {
        focusedScene();
        return send(robot -> robot.keyPress(modifier));
    }

    public UiRobot release(KeyCode modifier) {
        return send(robot -> robot.keyRelease(modifier));
    }

    /** Presses and releases the keys in one step, because a key that stays down on a busy machine would repeat. */
    public UiRobot push(KeyCode... combination) {
        focusedScene();
        return send(robot -> {
            List.of(combination).forEach(robot::keyPress);
            List.of(combination).reversed().forEach(robot::keyRelease);
        });
    }

    /** Sends a form, or presses the focused button that changes a lock, after the time that it takes to read it. */
    public UiRobot confirm() {
        Scene scene = focusedScene();
        await("the buttons take input")
                .until(() -> onFx(() -> confirmable(scene).allMatch(ClickGuard::takesClicks)));
        return push(KeyCode.CONTROL, KeyCode.ENTER);
    }

    private static Stream<Node> confirmable(Scene scene) {
        Stream<Node> buttons = scene.getRoot() instanceof DialogPane dialog
                ? dialog.getButtonTypes().stream().map(dialog::lookupButton)
                : Stream.ofNullable(scene.getFocusOwner());
        return buttons.filter(NodeQueryUtils.isVisible());
    }

    public UiRobot type(KeyCode... keys) {
        List.of(keys).forEach(this::push);
        return this;
    }

    public UiRobot write(String text) {
        Scene scene = focusedScene();
        text.chars()
                .forEach(letter -> testFx.robotContext()
                        .getBaseRobot()
                        .typeKeyboard(
                                scene, letter == '\n' ? KeyCode.ENTER : KeyCode.UNDEFINED, Character.toString(letter)));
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
                .until(() -> onFxAtOnce(() -> {
                    boolean focused = newest.isFocused();
                    if (!focused) {
                        newest.requestFocus();
                    }
                    return focused;
                }));
        return newest.getScene();
    }

    private UiRobot send(Consumer<Robot> input) {
        onFx(() -> InputDelivery.send(input)).await();
        settle();
        return this;
    }
}
