package io.ticketing.app.console.views.keys;

import static io.ticketing.app.console.testing.UiRobot.onFx;
import static io.ticketing.app.operations.testing.Observed.SECOND;
import static io.ticketing.app.operations.testing.Observed.held;
import static io.ticketing.app.operations.testing.Observed.waiter;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.testing.ConsoleFixture;
import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.console.testing.Screenshots;
import io.ticketing.app.console.testing.ShownTexts;
import io.ticketing.app.operations.connection.tunnel.Tunnel;
import io.ticketing.app.operations.settings.Settings;
import io.ticketing.app.operations.settings.names.NameRow;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.settings.names.OwnNames;
import io.ticketing.app.operations.settings.names.Service;
import io.ticketing.app.operations.testing.Observed;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ObservedKey;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import io.ticketing.protocol.WireVersion;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Labeled;
import javafx.scene.control.TableView;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.Clipboard;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.stage.Screen;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the Keys view with the keyboard, with service names, and in a small window. */
@Tag("window")
class KeysUiTest extends ConsoleTestBase {
    private static final Key SETTLE = Key.of("payment:settle");

    private void fill() {
        console.connect();
        long now = System.nanoTime();
        ObservedHolder dead = new ObservedHolder(
                9, 9, 0, "10.0.7.9:4000", 600_000, now + 300 * SECOND, now - 300 * SECOND, WireVersion.V0_3);
        console.network.snapshot(
                held("order:1042", 11, now + 20 * SECOND),
                held(SETTLE.text(), 12, now + 25 * SECOND, List.of(waiter(8, now), waiter(9, now))),
                new ReportedKey(
                        Key.of("job:nightly"),
                        ObservedKey.Holding.HELD,
                        dead,
                        0,
                        0,
                        now,
                        MatrixRow.A1,
                        List.of(),
                        List.of()));
        console.open("keys");
    }

    private void goToKey() {
        robot.push(KeyCode.CONTROL, KeyCode.K).write("t:settle").type(KeyCode.ENTER);
        await().until(() -> onFx(() -> console.scene.getFocusOwner().equals(console.window.lookup(".details-view"))));
    }

    private void addName() {
        robot.clickOn("#server-menu").clickOn("#server-names");
        robot.interact(() -> Map.of(
                        "prefix",
                        "payment:",
                        "addresses",
                        "10.0.3.12",
                        "service",
                        "billing",
                        "team",
                        "Payments",
                        "contact",
                        "#pay-oncall",
                        "runbook",
                        "https://wiki.example/billing")
                .forEach((field, text) ->
                        robot.lookup("#names-" + field).queryTextInputControl().setText(text)));
        robot.clickOn("#names-add");
        awaitShown(".names-table", "billing");
    }

    private void awaitShown(String part, String... texts) {
        await().untilAsserted(() ->
                assertThat(ShownTexts.of(robot.lookup(part).query())).contains(texts));
    }

    @Test
    void letterShortcutsActOnTheFoundKeyWithoutBeingTypedAndTheNextServerStartsClean() {
        openConsole(Settings.Theme.LIGHT, 1_280, 800);
        fill();
        robot.type(KeyCode.SLASH);
        TextField filter = robot.lookup("#key-filter").query();
        assertThat(onFx(console.scene::getFocusOwner)).isSameAs(filter);
        assertThat(onFx(() -> filter.getText())).isEmpty();
        goToKey();
        robot.type(KeyCode.T);
        assertThat(robot.lookup("#rail-timeline").<ToggleButton>query().isSelected())
                .isTrue();
        TextField subject = robot.lookup("#timeline-subject").query();
        assertThat(onFx(() -> subject.getText())).isEqualTo(SETTLE.text());
        goToKey();
        robot.push(KeyCode.CONTROL, KeyCode.N);
        TextField key = robot.lookup("#acquire-key").query();
        assertThat(onFx(() -> key.getText())).isEqualTo(SETTLE.text());

        console.connectCluster();
        await().until(() ->
                onFx(() -> console.window.keys().selectedKeyProperty().get() == null));
        assertThat(robot.lookup("#acquire-key").tryQuery()).isEmpty();
        assertThat(onFx(() -> subject.getText())).isEmpty();
    }

    @Test
    void theSameAddressBehindAnotherTunnelStartsClean() {
        openConsole(Settings.Theme.LIGHT, 1_280, 800);
        fill();
        goToKey();
        robot.push(KeyCode.CONTROL, KeyCode.N);
        TextField key = robot.lookup("#acquire-key").query();
        await().until(() -> onFx(() -> key.getText()).equals(SETTLE.text()));

        console.connectAtKeys(ConsoleFixture.TARGET.with(new Tunnel.Command("never-run {local} {port}")));

        await().until(() -> robot.lookup("#acquire-key").tryQuery().isEmpty());
    }

    @Test
    void theRowUnderThePointerStaysThereWhenAKeyComesBeforeIt() {
        openConsole(Settings.Theme.LIGHT, 1_280, 800);
        fill();
        robot.clickOn("job:nightly");
        robot.interact(() -> console.window.keys().selectedKeyProperty().set(null));
        console.network.change(held("a", 20, 0));
        assertThat(onFx(() -> console.window.keys().shown().size())).isEqualTo(4);
        assertThat(onFx(() -> console.window.keys().shown().get(1).key().text()))
                .isEqualTo("job:nightly");
    }

    @Test
    void enterAndFOfferTheKeyThatWasFoundAndNotThePinnedOne() {
        openConsole(Settings.Theme.LIGHT, 1_280, 800);
        fill();
        robot.interact(() -> console.window.keys().setPinnedKeys(List.of(SETTLE)));

        robot.type(KeyCode.SLASH).write("order").type(KeyCode.ENTER).type(KeyCode.F);

        awaitShown("#force-release-dialog", "order:1042");
    }

    @Test
    void aKeystrokeJustAfterANewOrderMovesTheSelection() {
        openConsole(Settings.Theme.LIGHT, 1_280, 800);
        fill();
        robot.clickOn("order:1042");
        Node table = robot.lookup("#keys-table").query();

        robot.interact(() -> {
            console.window.keys().sortBy("KEY", false);
            table.fireEvent(new KeyEvent(KeyEvent.KEY_PRESSED, "", "", KeyCode.DOWN, false, false, false, false));
        });

        assertThat(onFx(() -> console.window.keys().selectedKeyProperty().get()))
                .isEqualTo(Key.of("job:nightly"));
    }

    @Test
    void aTypedNameAppearsBesideKeysAndClientsWithItsContact() {
        openConsole(Settings.Theme.LIGHT, 1_280, 800);
        fill();
        addName();
        goToKey();
        robot.type(KeyCode.ESCAPE);
        awaitShown(".keys-table", "payment:settle (billing)", "billing (10.0.3.12:4000)", "order:1042");
        assertThat(robot.lookup(".keys-table .gone-icon").<Node>queryAll())
                .as("broken links")
                .filteredOn(Node::isVisible)
                .extracting(icon -> ((Labeled) icon.getParent().getParent()).getText())
                .containsOnly("10.0.7.9:4000");
        robot.type(KeyCode.F);
        awaitShown("#force-release-dialog", "Payments", "#pay-oncall", "https://wiki.example/billing");
        robot.type(KeyCode.ESCAPE).type(KeyCode.SLASH).write("billing");
        assertThat(onFx(() -> console.window.keys().shown().size())).isEqualTo(1);
    }

    @Test
    void eventsAreFoundByTeamAndCopiedWithTheirService() {
        openConsole(Settings.Theme.LIGHT, 1_280, 800);
        fill();
        console.names.use(new OwnNames(
                new NameTable(List.of(new NameRow("payment:", "", new Service("billing", "Money", "", "")))), true));
        console.network.script(Observed.granted(1, "order:1042", 11), Observed.granted(2, SETTLE.text(), 12));
        robot.clickOn("#keys-events");
        awaitShown(".events-table", "payment:settle (billing)");

        robot.clickOn("#event-filter").write("money");
        TableView<?> events = robot.lookup(".events-table").queryTableView();
        await().until(() -> onFx(() -> events.getItems().size()) == 1);
        robot.interact(() -> events.getSelectionModel().selectAll());
        robot.clickOn("#events-copy");

        assertThat(onFx(() -> Clipboard.getSystemClipboard().getString()))
                .contains("\tpayment:settle\t")
                .endsWith("\tgranted\t0 s\tstill held\t12\tbilling\t");
    }

    @Test
    void aConsoleStartsInItsSavedSizeAndForceReleaseIsVisibleInASmallWindow() throws Exception {
        Files.writeString(settings(), "{version: 3, comfort: {percent: 200}}");
        openConsole(Settings.Theme.DARK, 1_024, 700);
        switchLanguage(Settings.Language.GERMAN);
        fill();
        assertThat(robot.lookup(".keys-table").queryTableView().getFixedCellSize())
                .isEqualTo(48);
        goToKey();
        Screenshots.take("keys-small-200", console.window);
        awaitInSight("#action-force");
        robot.type(KeyCode.F);
        Screenshots.take(
                "force-release-200",
                await().until(() -> robot.lookup("#force-release").<Node>query(), Node::isVisible));
        awaitInSight("#force-release");
        robot.type(KeyCode.ESCAPE).type(KeyCode.F1);
        Screenshots.take("shortcuts-200", robot.lookup(".dialog-pane").query());
        awaitInSight(".button-bar .button");
        robot.type(KeyCode.ESCAPE).type(KeyCode.ESCAPE).type(KeyCode.ESCAPE);
        await().until(() -> robot.lookup(".details-view").tryQuery().isEmpty());
    }

    private void awaitInSight(String id) {
        await(id)
                .until(() -> onFx(() -> {
                    Button button = robot.lookup(id).query();
                    Bounds inScene = button.localToScene(button.getLayoutBounds());
                    Bounds onScreen = button.localToScreen(button.getLayoutBounds());
                    return !button.isTextTruncated()
                            && inScene.getMaxX() <= button.getScene().getWidth()
                            && inScene.getMaxY() <= button.getScene().getHeight()
                            && onScreen.getMaxY()
                                    <= Screen.getPrimary().getBounds().getMaxY();
                }));
    }

    @ParameterizedTest
    @CsvSource({"LIGHT, 1280, 800", "DARK, 1024, 700", "DARK, 1280, 800", "LIGHT, 1024, 700"})
    @Tag("pictures")
    void startPageNamesKeysAndActionsDraw(Settings.Theme theme, int width, int height) throws Exception {
        openConsole(theme, width, height);
        String suffix = "-" + theme.name().toLowerCase(Locale.ROOT) + "-" + width;
        Screenshots.take("start" + suffix, console.window);
        fill();
        addName();
        robot.interact(() -> console.window.keys().reveal(SETTLE));
        for (String view : List.of("names", "connect", "actions", "keys")) {
            console.open(view);
            Screenshots.take(view + suffix, console.window);
        }
        robot.clickOn("#help");
        Screenshots.take("help" + suffix, robot.lookup("#help-words").query());
    }

    @ParameterizedTest
    @CsvSource({"LIGHT, 1280, 800", "DARK, 1024, 700"})
    @Tag("pictures")
    void theWarningsOfAFileAreShownAboveTheNamesThatWereRead(Settings.Theme theme, int width, int height)
            throws Exception {
        openConsole(theme, width, height);
        fill();
        addName();
        try (Stream<Path> own = Files.list(folder.resolve("names"))) {
            Files.writeString(own.findFirst().orElseThrow(), """
                    - service: checkout
                      prefix: "order:,cart:"
                      contact: #desk or Ida
                      floor: 3
                    - service: stock
                      prefix: stock,shelf
                      addresses: 10.0.3
                    - team: Night shift
                    """);
        }
        awaitShown(".names-table", "cart:", "#desk or Ida");
        assertThat(robot.textOf("#names-warnings")).contains("Line 4", "Line 6", "Line 7", "Line 8");
        Screenshots.take("names-warnings-" + theme.name().toLowerCase(Locale.ROOT), console.window);
    }
}
