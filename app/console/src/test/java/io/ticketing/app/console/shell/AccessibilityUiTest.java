package io.ticketing.app.console.shell;

import static io.ticketing.app.console.testing.UiRobot.onFx;
import static io.ticketing.app.operations.testing.Observed.SECOND;
import static io.ticketing.app.operations.testing.Observed.held;
import static io.ticketing.app.operations.testing.Observed.waiter;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.console.testing.ShownTexts;
import io.ticketing.app.operations.connection.Safeguards;
import io.ticketing.app.operations.settings.Settings;
import io.ticketing.app.operations.settings.Settings.Language;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import javafx.event.Event;
import javafx.scene.AccessibleRole;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.DialogPane;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.stage.Window;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests the console with a screen reader and without a mouse: every control must have a name and a role, and must be
 * reachable with Tab.
 */
@Tag("window")
class AccessibilityUiTest extends ConsoleTestBase {
    private static final int MORE_THAN_ANY_VIEW_HAS = 200;

    @BeforeEach
    void connect() throws Exception {
        openConsole(Settings.Theme.LIGHT, 1_280, 800);
        console.connect(new Safeguards(true, false));
        long now = System.nanoTime();
        console.network.snapshot(held("order:1", 12, now + 60 * SECOND, List.of(waiter(8, now - SECOND))));
        robot.interact(() -> console.window.keys().selectedKeyProperty().set(Key.of("order:1")));
    }

    @Test
    void everyControlOfEveryViewHasANameAndARole() {
        Set<String> nameless = new TreeSet<>();
        for (Language language : List.of(Language.ENGLISH, Language.GERMAN)) {
            switchLanguage(language);
            Stream.concat(console.viewIds().stream(), ViewParts.ids().stream())
                    .distinct()
                    .forEach(view -> {
                        console.open(view);
                        nameless.addAll(onFx(() -> nameless(console.window)));
                    });
        }
        assertThat(nameless).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(
            value = Language.class,
            names = {"ENGLISH", "GERMAN"})
    void everyControlOfEveryDialogHasANameAndARole(Language language) throws Exception {
        robot.interact(() -> {
            console.window.switchLanguage(language);
            robot.lookup(".keys-table").query().requestFocus();
        });
        Set<String> nameless = new TreeSet<>();
        for (KeyCode opening : List.of(KeyCode.F1, KeyCode.F)) {
            robot.type(opening);
            nameless.addAll(inDialog());
        }
        robot.push(KeyCode.CONTROL, KeyCode.K);
        Parent palette = robot.lookup(".palette").queryParent();
        nameless.addAll(onFx(() -> nameless(palette)));
        robot.type(KeyCode.ESCAPE);
        robot.interact(() ->
                robot.lookup("#rail-preferences").queryAs(ButtonBase.class).fire());
        nameless.addAll(inDialog());
        assertThat(nameless).isEmpty();
    }

    @Test
    void theTabKeyReachesEveryControlOfEveryView() throws Exception {
        Set<String> unreached = new TreeSet<>();
        for (String view : console.viewIds()) {
            console.open(view);
            unreached.addAll(onFx(this::unreached));
        }
        assertThat(unreached).isEmpty();
    }

    private Set<String> inDialog() throws Exception {
        await().until(() -> onFx(() -> openDialog().isPresent()));
        Set<String> found = onFx(() -> nameless(openDialog().orElseThrow()));
        robot.type(KeyCode.ESCAPE);
        await().until(() -> onFx(() -> openDialog().isEmpty()));
        return found;
    }

    private static Optional<Parent> openDialog() {
        return Window.getWindows().stream()
                .filter(Window::isShowing)
                .map(window -> window.getScene().getRoot())
                .filter(DialogPane.class::isInstance)
                .findFirst();
    }

    private static Set<String> nameless(Parent root) {
        List<Node> nodes = ShownTexts.nodes(root).toList();
        assertThat(nodes).anyMatch(node -> node.isFocusTraversable() && isShown(node));
        Set<String> found = new TreeSet<>();
        nodes.stream()
                .filter(node -> node instanceof ButtonBase || node.isFocusTraversable())
                .filter(AccessibilityUiTest::isShown)
                .filter(node -> !hasName(node, nodes) || !hasRole(node))
                .forEach(node -> found.add(describeNode(node)));
        return found;
    }

    private static boolean hasRole(Node node) {
        AccessibleRole role = node.getAccessibleRole();
        return role != null && role != AccessibleRole.NODE && role != AccessibleRole.PARENT;
    }

    private static boolean hasName(Node node, List<Node> all) {
        boolean labelled = all.stream()
                .anyMatch(other -> other instanceof Label label
                        && node.equals(label.getLabelFor())
                        && !label.getText().isBlank());
        boolean says = node instanceof Labeled labeled
                && labeled.getText() != null
                && !labeled.getText().isBlank();
        return labelled
                || says
                || (node.getAccessibleText() != null
                        && !node.getAccessibleText().isBlank());
    }

    private static String describeNode(Node node) {
        return node.getClass().getSimpleName() + "#" + node.getId() + node.getStyleClass() + " "
                + node.getAccessibleRole();
    }

    private static boolean isShown(Node node) {
        return node.isVisible() && (node.getParent() == null || isShown(node.getParent()));
    }

    private Set<String> unreached() {
        List<Node> wanted = ShownTexts.nodes(console.window)
                .filter(Node::isFocusTraversable)
                .filter(node -> isShown(node) && !node.isDisabled())
                .toList();
        assertThat(wanted).contains(console.window.lookup("#server-menu"));
        List<Node> missing = new ArrayList<>(wanted);
        Set<Node> reached = reached();
        missing.removeIf(node -> reached.contains(node) || isBesideReached(node, reached));
        Set<String> found = new TreeSet<>();
        missing.forEach(node -> found.add(describeNode(node)));
        return found;
    }

    /**
     * Returns whether the node is in a toggle group whose selected button was reached. Tab goes only to that button,
     * and the arrow keys reach the others.
     */
    private static boolean isBesideReached(Node node, Set<Node> reached) {
        return node instanceof ToggleButton toggle
                && toggle.getToggleGroup() != null
                && toggle.getToggleGroup().getSelectedToggle() instanceof ToggleButton down
                && reached.contains(down);
    }

    private Set<Node> reached() {
        Set<Node> reached = new HashSet<>();
        for (int i = 0; i < MORE_THAN_ANY_VIEW_HAS; i++) {
            Node at = console.scene.getFocusOwner() == null ? console.window : console.scene.getFocusOwner();
            Event.fireEvent(at, new KeyEvent(KeyEvent.KEY_PRESSED, "", "", KeyCode.TAB, false, false, false, false));
            reached.add(console.scene.getFocusOwner());
        }
        return reached;
    }
}
