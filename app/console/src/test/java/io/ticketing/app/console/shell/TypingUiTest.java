package io.ticketing.app.console.shell;

import static io.ticketing.app.console.testing.UiRobot.onFx;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.testing.BlockedServer;
import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.console.testing.Keystrokes;
import io.ticketing.app.console.testing.LayoutFaults;
import io.ticketing.app.console.testing.Screenshots;
import io.ticketing.app.console.testing.ShownTexts;
import io.ticketing.app.operations.settings.Settings;
import io.ticketing.app.operations.state.RequestEntry;
import io.ticketing.client.AcquireOutcome;
import io.ticketing.client.ReleaseRequest;
import io.ticketing.protocol.Key;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import javafx.event.ActionEvent;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.TableView;
import javafx.scene.control.TextField;
import javafx.scene.control.Toggle;
import javafx.scene.input.KeyCode;
import javafx.stage.Window;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that typing changes no lock, while the console holds one key and waits for another. */
@Tag("window")
class TypingUiTest extends ConsoleTestBase {
    private static final String HELD = BlockedServer.HOT;
    private static final String AWAITED = "report:daily";

    /** T and F come last, because they lead out of the Keys view. */
    private static final String TEXT = """
            \s
            order
             warehouse:7, cancel 12
            \t \t
            \t
             \177
            \b\033\s
            abcdeghijklmnopqrsuvwxyz 0123456789
            f\s
            \t\s
            \t\s
            \033t\s
            """;

    /** These buttons would reach a typed address or file, a browser or a port. None of them sends an intent. */
    private static final Set<String> LEFT_ALONE =
            Set.of("connect-test", "recordings-record", "incident-save", "class-start");

    private final Set<String> visited = new HashSet<>();
    private long token;

    @BeforeEach
    void holdOneKeyAndWaitForAnother() {
        openConsole(Settings.Theme.LIGHT, 1_280, 800);
        console.connect();
        BlockedServer.play(console);
        token = onFx(() ->
                console.window.keys().row(Key.of(HELD)).orElseThrow().holder().fencingToken());
        console.network.acquireOutcome = new AcquireOutcome.Granted(token);
        // On a busy machine, the usual lease would end before every control has been visited.
        robot.push(KeyCode.CONTROL, KeyCode.N)
                .write(HELD)
                .type(KeyCode.TAB, KeyCode.TAB)
                .write("3600")
                .confirm();
        await().until(() -> requests().stream().anyMatch(RequestEntry::isHeld));
        console.network.answersAcquires = false;
        robot.push(KeyCode.CONTROL, KeyCode.N).write(AWAITED).confirm();
        await().until(() -> requests().stream().anyMatch(RequestEntry::isWaiting));
    }

    private List<RequestEntry> requests() {
        return onFx(() -> console.window.keys().state().requests());
    }

    private void select(String key) {
        robot.interact(() -> console.select(Key.of(key)));
    }

    /** Intents run in order, so any that typing has sent would show before this deliberate release. */
    private void assertNothingWasSent() {
        robot.interact(this::closeOtherWindows);
        select(HELD);
        assertThat(console.network.releases).isEmpty();
        robot.push(KeyCode.CONTROL, KeyCode.SHIFT, KeyCode.L);
        await().until(() -> !console.network.releases.isEmpty());
        assertThat(console.network.releases)
                .extracting(ReleaseRequest::fencingToken)
                .containsExactly(token);
        assertThat(console.network.acquires).hasSize(2);
        assertThat(console.network.unanswered).singleElement().matches(reply -> !reply.isDone());
        assertThat(console.drills.requests).isEmpty();
    }

    private void closeOtherWindows() {
        List.copyOf(Window.getWindows()).reversed().stream()
                .filter(window -> !window.equals(console.stage))
                .forEach(Window::hide);
    }

    private void disarmButtonsThatAreLeftAlone() {
        robot.interact(() -> console.scene.addEventFilter(ActionEvent.ACTION, event -> {
            if (event.getTarget() instanceof Node node && LEFT_ALONE.contains(String.valueOf(node.getId()))) {
                event.consume();
            }
        }));
    }

    @Test
    void typingOnEveryControlOfTheKeysViewSendsNothing() {
        disarmButtonsThatAreLeftAlone();

        typeEverywhere("keys", AWAITED);

        assertThat(String.join("\n", visited)).contains("keys-acquire", "own-requests", "server-menu");
        assertNothingWasSent();
    }

    @Test
    @Tag("long")
    void typingOnEveryControlOfEveryViewSendsNothing() {
        disarmButtonsThatAreLeftAlone();
        console.open("overview");
        await().until(() ->
                onFx(() -> ShownTexts.of(console.window)).stream().anyMatch(text -> text.contains(HELD + ": Held")));
        console.open("blockers");
        await().until(() -> onFx(() ->
                !robot.lookup("#blockers-table").queryTableView().getItems().isEmpty()));
        console.open("actions");
        await().until(() -> onFx(() -> robot.lookup("#actions-table")
                        .queryTableView()
                        .getItems()
                        .size())
                == 2);

        typeEverywhere("keys", AWAITED);
        // The links of this tab lead to another tab, so it is opened again for each control.
        typeEverywhere("blockers", HELD);
        console.viewIds().forEach(view -> typeEverywhere(view, HELD));

        assertThat(String.join("\n", visited))
                .contains("keys-acquire", "details-acquire", "details-release", "own-requests", "blocker-release-own")
                .contains(
                        "request-release",
                        "actions-release",
                        "server-menu",
                        "connect-address",
                        "class-open",
                        "rail-palette");
        assertNothingWasSent();
    }

    private void typeEverywhere(String view, String key) {
        do {
            onFx(Executors.callable(() -> returnTo(view, key)));
            onFx(Executors.callable(this::selectRows));
        } while (onFx(() -> typeOnNextControl(view, key)));
    }

    private void returnTo(String view, String key) {
        if (!Key.of(key).equals(console.window.keys().selectedKeyProperty().get())) {
            console.select(Key.of(key));
        }
        console.window.open(view);
    }

    private void selectRows() {
        if (console.window.lookup("#blockers-table") instanceof TableView<?> blockers) {
            blockers.getSelectionModel().selectFirst();
        }
        if (console.window.lookup("#actions-table") instanceof TableView<?> actions) {
            // The held lock is the older of the two requests.
            actions.getSelectionModel().selectLast();
        }
    }

    private boolean typeOnNextControl(String view, String key) {
        // Toggles come last, because they show other parts of the view.
        Optional<Node> next = shownNodes()
                .filter(node -> node.isFocusTraversable() && !node.isDisabled())
                .sorted(Comparator.comparing(Toggle.class::isInstance))
                .filter(node -> visited.add(nameOf(node, view, key)))
                .findFirst();
        next.ifPresent(this::typeOn);
        return next.isPresent();
    }

    private Stream<Node> shownNodes() {
        return LayoutFaults.visibleNodes(console.window);
    }

    /** Names a control so that it is recognized when it has been rebuilt. The window's bars count only once. */
    private static String nameOf(Node node, String view, String key) {
        List<Node> path =
                Stream.iterate(node, Objects::nonNull, Node::getParent).toList();
        return String.join(
                " ",
                path.stream().anyMatch(ViewContainer.class::isInstance) ? view + " " + key : "",
                path.stream().map(Node::getId).filter(Objects::nonNull).toList().toString(),
                node.getTypeSelector(),
                node instanceof Button label ? String.valueOf(label.getText()).replaceAll("\\d", "") : "");
    }

    private void typeOn(Node control) {
        Map<TextField, String> texts = new HashMap<>();
        shownNodes().forEach(node -> {
            if (node instanceof TextField field && !field.textProperty().isBound()) {
                texts.put(field, field.getText());
            }
        });
        control.requestFocus();
        if (control instanceof Toggle toggle) {
            // The whole text would toggle it back, or go on to its neighbours.
            Keystrokes.type(" order");
            // In a lesson, Space steps instead of choosing the part.
            Optional.ofNullable(toggle.getToggleGroup()).ifPresent(group -> group.selectToggle(toggle));
        } else {
            Keystrokes.type(TEXT);
        }
        closeOtherWindows();
        Keystrokes.type("\033");
        texts.forEach(TextField::setText);
    }

    @Test
    void typingIntoThePaletteOrTheReleaseFormSendsNothing() {
        for (String command : List.of("release", "cancel wait", "acquire", "disconnect")) {
            select(command.equals("release") ? HELD : AWAITED);
            robot.push(KeyCode.CONTROL, KeyCode.K);
            robot.interact(() -> Keystrokes.type(command + "\n\n \n\033"));
        }
        console.open("actions");
        robot.clickOn("#actions-release").interact(() -> Keystrokes.type(HELD + "\t" + token + "\n"));
        robot.interact(() -> robot.lookup("#release-button").query().requestFocus());
        robot.interact(() -> Keystrokes.type(" \n"));

        assertThat(robot.lookup("#typing-hint").queryAll()).isNotEmpty();
        assertNothingWasSent();
    }

    @Test
    void controlEnterRunsWhatTypingCannot() {
        select(HELD);
        robot.push(KeyCode.CONTROL, KeyCode.K).write("release").push(KeyCode.CONTROL, KeyCode.ENTER);
        await().until(() -> console.network.releases.size() == 1);

        select(AWAITED);
        // A request gets its row only once it has waited for a moment.
        String cancel = "#own-requests .own-row:running .own-cancel";
        await().until(() -> robot.lookup(cancel).tryQuery().isPresent());
        robot.interact(() -> robot.lookup(cancel).query().requestFocus());
        robot.confirm();
        await().until(() -> console.network.unanswered.getFirst().isDone());
    }

    @Test
    void aHeldControlEnterDoesNotAlsoConfirmTheDialogThatThePaletteOpens() {
        select(HELD);
        robot.push(KeyCode.CONTROL, KeyCode.K).write("force release");
        robot.interact(() -> Keystrokes.holdControlEnter(3));

        assertThat(robot.isDisabled("#force-release")).isFalse();
        assertNothingWasSent();
    }

    @Test
    void leavingTheServerAsksBeforeItCancelsAWait() throws IOException {
        robot.clickOn("#server-menu").clickOn("#server-disconnect");
        Screenshots.save("leave-dialog", robot.lookup("#leave-dialog").query());
        assertThat(console.network.unanswered.getFirst()).isNotDone();

        robot.clickOn("#leave-confirm");
        await().until(() -> console.network.unanswered.getFirst().isDone());
    }

    @Test
    void controlFLeadsToTheFilterOrTheSearchInEveryView() {
        List<String> fields = new ArrayList<>();
        console.open("patterns");
        for (String view : console.viewIds()) {
            console.open(view);
            robot.push(KeyCode.CONTROL, KeyCode.F).interact(() -> Keystrokes.type("warehouse"));
            TextField field = (TextField) onFx(console.scene::getFocusOwner);
            assertThat(onFx(() -> field.getText())).as(view).isEqualTo("warehouse");
            fields.add(view + " " + field.getId());
            robot.interact(field::clear).type(KeyCode.ESCAPE);
        }
        assertThat(fields)
                .contains("keys key-filter", "contention contention-filter", "events event-filter")
                .contains("timeline timeline-subject", "overview palette-typed");
    }

    @Test
    void controlFClosesTheAcquireForm() {
        robot.push(KeyCode.CONTROL, KeyCode.N).push(KeyCode.CONTROL, KeyCode.F);
        robot.interact(() -> Keystrokes.type("settle\n"));

        assertThat(robot.textOf("#key-filter")).isEqualTo("settle");
        assertNothingWasSent();
    }

    @Test
    void altGrTypesItsCharacterWithEveryKey() {
        select(HELD);
        robot.push(KeyCode.CONTROL, KeyCode.F);
        List<KeyCode> keys = Stream.concat(
                        Stream.of(KeyCode.values()).filter(key -> key.isLetterKey() || key.isDigitKey()),
                        Stream.of(KeyCode.PLUS, KeyCode.EQUALS, KeyCode.MINUS, KeyCode.SLASH))
                .toList();
        robot.interact(() -> keys.forEach(key -> Keystrokes.typeWithAltGr(key, "~")));

        assertThat(robot.textOf("#key-filter")).isEqualTo("~".repeat(keys.size()));
        assertThat(console.keeper.current().comfort().percent()).isEqualTo(100);
        robot.push(KeyCode.CONTROL, KeyCode.MINUS);
        assertThat(console.keeper.current().comfort().percent()).isEqualTo(90);
        assertThat(onFx(() -> Buttons.of("key", "Release my_lock", () -> {}).isMnemonicParsing()))
                .isFalse();
        assertNothingWasSent();
    }
}
