package io.ticketing.app.console.shell.palette;

import static io.ticketing.app.console.testing.UiRobot.onFx;
import static io.ticketing.app.operations.testing.Observed.SECOND;
import static io.ticketing.app.operations.testing.Observed.held;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.testing.ConsoleFixture;
import io.ticketing.app.console.testing.LayoutFaults;
import io.ticketing.app.console.testing.Screenshots;
import io.ticketing.app.console.testing.UiRobot;
import io.ticketing.app.console.views.keys.KeyFilter;
import io.ticketing.app.operations.settings.Settings;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import javafx.scene.control.ListView;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

/** Tests the command palette. */
@ExtendWith(UiRobot.class)
class PaletteUiTest {
    @TempDir
    private Path folder;

    private ConsoleFixture console;

    @Start
    void start(Stage stage) {
        console = new ConsoleFixture(stage, folder.resolve("s.json"), Settings.Theme.LIGHT, 1_240, 760);
    }

    @BeforeEach
    void connect() {
        console.connect();
        await().until(() -> !console.network.subscriptions.isEmpty());
        long later = System.nanoTime() + 60 * SECOND;
        console.network.snapshot(held("order:1", 12, later), held("stock:A", 13, later));
        await().until(() -> onFx(() -> console.window.keys().shown().size()) == 2);
    }

    @AfterEach
    void stop() throws Exception {
        console.close();
    }

    @Test
    void aViewIsOpenedByItsName(FxRobot robot) {
        open(robot);
        robot.write("ev").type(KeyCode.ENTER);

        await().until(() -> robot.lookup("#event-filter").tryQuery().isPresent());
        assertThat(robot.lookup("#palette-typed").tryQuery()).isEmpty();
    }

    @Test
    void aKeyIsSelectedByAPartOfItsName(FxRobot robot) throws Exception {
        open(robot);
        robot.write("ock:A").type(KeyCode.ENTER);

        await().until(() -> Key.of("stock:A")
                .equals(onFx(() -> console.window.keys().selectedKeyProperty().get())));
    }

    @Test
    void enterDuringTheKeySearchOpensTheFirstResult(FxRobot robot) {
        open(robot);
        TextField typed = robot.lookup("#palette-typed").query();
        List<PaletteCommand> atOnce = new ArrayList<>();

        robot.interact(() -> {
            typed.setText("der:1");
            typed.setText("ock:A");
            atOnce.addAll(found(robot).getItems());
            typed.fireEvent(new KeyEvent(KeyEvent.KEY_PRESSED, "", "", KeyCode.ENTER, false, false, false, false));
        });

        assertThat(atOnce).isEmpty();
        await().until(() -> Key.of("stock:A")
                .equals(onFx(() -> console.window.keys().selectedKeyProperty().get())));
    }

    @Test
    void aDisabledCommandShowsWhyAndDoesNothing(FxRobot robot) {
        open(robot);
        robot.write("force release").type(KeyCode.ENTER);
        UiRobot.settle();

        assertThat(chosen(robot).disabledReason()).isEqualTo("Select a key first.");
        assertThat(robot.lookup("#force-release").tryQuery()).isEmpty();
        assertThat(robot.lookup("#palette-typed").tryQuery()).isPresent();
    }

    @Test
    void arrowsChooseWhileTheFieldKeepsTheFocus(FxRobot robot) {
        open(robot);
        robot.write("show").type(KeyCode.DOWN);

        assertThat(chosen(robot)).isEqualTo(found(robot).getItems().get(1));
        robot.write(" n").type(KeyCode.ENTER);
        await().until(() -> robot.lookup("#palette-typed").tryQuery().isEmpty());
    }

    @Test
    void theResultsFitBelowTheField(FxRobot robot) throws Exception {
        open(robot);
        UiRobot.settle();

        double bottom = onFx(
                () -> found(robot).localToScene(0, found(robot).getHeight()).getY());
        assertThat(onFx(() -> found(robot).getHeight())).isGreaterThan(200);
        assertThat(onFx(() -> found(robot).getScene().getHeight())).isGreaterThanOrEqualTo(bottom);
    }

    @Test
    void escapeLeavesWithoutDoingAnything(FxRobot robot) {
        open(robot);
        robot.write("disconnect").type(KeyCode.ESCAPE);

        await().until(() -> robot.lookup("#palette-typed").tryQuery().isEmpty());
        assertThat(console.window.keys().shown()).hasSize(2);
    }

    @Test
    void aKeyThatTheFilterHidesIsFoundAndRevealed(FxRobot robot) {
        robot.interact(() -> console.window.keys().filterProperty().set(new KeyFilter("order", false, false, false)));
        await().until(() -> onFx(() -> console.window.keys().shown().size()) == 1);
        console.open("learn");

        open(robot);
        robot.write("STOCK:a").type(KeyCode.ENTER);

        await().until(() -> onFx(() ->
                console.window.keys().shown().stream().anyMatch(row -> row.key().equals(Key.of("stock:A")))));
        assertThat(onFx(() -> console.window.keys().selectedKeyProperty().get()))
                .isEqualTo(Key.of("stock:A"));
        assertThat(robot.lookup("#rail-keys").queryAs(ToggleButton.class).isSelected())
                .isTrue();
    }

    @Test
    void thePaletteIsInsideTheWindowAndGivesTheFocusBack(FxRobot robot) {
        robot.clickOn("#key-filter");
        open(robot);
        robot.type(KeyCode.TAB).push(KeyCode.CONTROL, KeyCode.DIGIT1);

        assertThat(found(robot).getScene()).isSameAs(console.scene);
        assertThat(onFx(() -> console.scene.getFocusOwner().getId())).isEqualTo("palette-typed");
        robot.type(KeyCode.ESCAPE);
        assertThat(onFx(() -> console.scene.getFocusOwner().getId())).isEqualTo("key-filter");
    }

    @Test
    void aClickBesideThePaletteOnlyClosesIt(FxRobot robot) {
        open(robot);
        robot.clickOn("#rail-learn");

        assertThat(robot.lookup("#palette-typed").tryQuery()).isEmpty();
        assertThat(robot.lookup("#rail-keys").queryAs(ToggleButton.class).isSelected())
                .isTrue();
    }

    @Test
    void manyLongKeysAreCutInTheMiddleAndTheRestIsCounted(FxRobot robot) throws Exception {
        console.network.snapshot(IntStream.range(0, 25)
                .mapToObj(i ->
                        held("tenant:" + "0123456789".repeat(11) + ":" + i, i + 1, System.nanoTime() + 60 * SECOND))
                .toArray(ReportedKey[]::new));
        await().until(() -> onFx(() -> console.window.keys().shown().size()) == 25);
        open(robot);
        robot.write("tenant");

        await().until(() -> onFx(() -> found(robot).getItems().size()) == 21);
        assertThat(found(robot).getItems().getLast().title()).isEqualTo("5 more keys match");
        UiRobot.settle();
        Screenshots.save("palette-long-keys", console.window);
        assertThat(onFx(() -> LayoutFaults.in(console.window.lookup(".palette"))))
                .isEmpty();
    }

    private static void open(FxRobot robot) {
        robot.push(KeyCode.CONTROL, KeyCode.K);
        await().until(() -> robot.lookup("#palette-typed").tryQuery().isPresent());
    }

    private static PaletteCommand chosen(FxRobot robot) {
        return found(robot).getSelectionModel().getSelectedItem();
    }

    private static ListView<PaletteCommand> found(FxRobot robot) {
        return robot.lookup("#palette-found").query();
    }
}
