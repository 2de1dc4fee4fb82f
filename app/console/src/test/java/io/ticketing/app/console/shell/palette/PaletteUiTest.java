package io.ticketing.app.console.shell.palette;

import static io.ticketing.app.console.testing.UiRobot.onFx;
import static io.ticketing.app.operations.testing.Observed.SECOND;
import static io.ticketing.app.operations.testing.Observed.held;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.console.testing.LayoutFaults;
import io.ticketing.app.console.testing.Screenshots;
import io.ticketing.app.console.views.keys.KeyFilter;
import io.ticketing.app.operations.settings.Settings;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import javafx.scene.control.ListView;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.text.Text;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the command palette. */
@Tag("window")
class PaletteUiTest extends ConsoleTestBase {

    @BeforeEach
    void connect() {
        openConsole(Settings.Theme.LIGHT, 1_240, 760);
        console.connect();
        long later = System.nanoTime() + 60 * SECOND;
        console.network.snapshot(held("order:1", 12, later), held("stock:A", 13, later));
    }

    @Test
    void longKeysThatDifferOnlyInTheMiddleShowThatPart() {
        String key = "tenant:" + "a".repeat(55) + ":%d:" + "b".repeat(55);
        long ends = System.nanoTime() + 60 * SECOND;
        console.network.snapshot(held(key.formatted(1041), 1, ends), held(key.formatted(1042), 2, ends));
        open();
        robot.write("tenant");

        await().untilAsserted(() -> assertThat(onFx(() -> found().lookupAll(".label > .text").stream()
                        .map(drawn -> ((Text) drawn).getText())
                        .toList()))
                .anyMatch(cut -> cut.contains("…1041…"))
                .anyMatch(cut -> cut.contains("…1042…")));
    }

    @Test
    void aViewIsOpenedByItsName() {
        open();
        robot.write("ev").type(KeyCode.ENTER);

        await().until(() -> robot.lookup("#event-filter").tryQuery().isPresent());
        assertThat(robot.lookup("#palette-typed").tryQuery()).isEmpty();
    }

    @Test
    void aKeyIsSelectedByAPartOfItsName() throws Exception {
        open();
        robot.write("ock:A").type(KeyCode.ENTER);

        await().until(() -> Key.of("stock:A")
                .equals(onFx(() -> console.window.keys().selectedKeyProperty().get())));
    }

    @Test
    void aKeyThatWasNeverSeenIsOfferedLastAndNotCalledFree() {
        assertOfferedAsUnseen(" never:seen ", "never:seen");
        assertOfferedAsUnseen("order:", "order:");
        assertOfferedAsUnseen("job\\u{202E}1", "job\u202E1");
    }

    private void assertOfferedAsUnseen(String typed, String key) {
        open();
        robot.interact(
                () -> robot.lookup("#palette-typed").queryTextInputControl().setText(typed));

        await().until(() -> onFx(() -> !found().getItems().isEmpty()));
        assertThat(found().getItems().getLast().note()).isEqualTo("no key of this name was seen lately");
        robot.type(KeyCode.DOWN, KeyCode.ENTER);
        assertThat(onFx(() -> console.window.keys().selectedKeyProperty().get()))
                .isEqualTo(Key.of(key));
    }

    @Test
    void neitherAKnownKeyNorAnInvalidNameIsOfferedAsUnseen() {
        for (String typed : List.of("order:1", "order 1")) {
            open();
            robot.interact(
                    () -> robot.lookup("#palette-typed").queryTextInputControl().setText(typed));

            await().untilAsserted(() -> assertThat(onFx(() -> List.copyOf(found().getItems())))
                    .extracting(PaletteCommand::title)
                    .containsExactly("order:1"));
            robot.type(KeyCode.ESCAPE);
        }
    }

    @Test
    void enterDuringTheKeySearchOpensTheFirstResult() {
        open();
        TextField typed = robot.lookup("#palette-typed").query();
        List<PaletteCommand> atOnce = new ArrayList<>();

        robot.interact(() -> {
            typed.setText("der:1");
            typed.setText("ock:A");
            atOnce.addAll(found().getItems());
            typed.fireEvent(new KeyEvent(KeyEvent.KEY_PRESSED, "", "", KeyCode.ENTER, false, false, false, false));
        });

        assertThat(atOnce).isEmpty();
        await().until(() -> Key.of("stock:A")
                .equals(onFx(() -> console.window.keys().selectedKeyProperty().get())));
    }

    @Test
    void aDisabledCommandShowsWhyAndDoesNothing() {
        open();
        robot.write("force release").type(KeyCode.ENTER);

        assertThat(chosen().disabledReason()).isEqualTo("Select a key first.");
        assertThat(robot.lookup("#force-release").tryQuery()).isEmpty();
        assertThat(robot.lookup("#palette-typed").tryQuery()).isPresent();
    }

    @Test
    void arrowsChooseWhileTheFieldKeepsTheFocus() {
        open();
        robot.write("show").type(KeyCode.DOWN);

        assertThat(chosen()).isEqualTo(found().getItems().get(1));
        robot.write(" n").type(KeyCode.ENTER);
        await().until(() -> robot.lookup("#palette-typed").tryQuery().isEmpty());
    }

    @Test
    void theResultsFitBelowTheFieldAndEscapeLeavesWithoutDoingAnything() {
        open();
        double bottom = onFx(() -> found().localToScene(0, found().getHeight()).getY());
        assertThat(onFx(() -> found().getHeight())).isGreaterThan(200);
        assertThat(onFx(() -> found().getScene().getHeight())).isGreaterThanOrEqualTo(bottom);

        robot.write("disconnect").type(KeyCode.ESCAPE);

        await().until(() -> robot.lookup("#palette-typed").tryQuery().isEmpty());
        assertThat(onFx(() -> console.window.keys().shown().size())).isEqualTo(2);
    }

    @Test
    void aKeyThatTheFilterHidesIsFoundAndOpened() {
        robot.interact(() -> console.window.keys().filterProperty().set(new KeyFilter("order", false, false, false)));
        assertThat(onFx(() -> console.window.keys().shown().size())).isEqualTo(1);
        console.open("learn");

        open();
        robot.write("STOCK:a").type(KeyCode.ENTER);

        await().until(() -> onFx(() -> console.window.keys().openedProperty().get()));
        assertThat(onFx(() -> console.window.keys().selectedKeyProperty().get()))
                .isEqualTo(Key.of("stock:A"));
        assertThat(robot.lookup("#rail-keys").queryAs(ToggleButton.class).isSelected())
                .isTrue();
    }

    @Test
    void thePaletteIsInsideTheWindowAndGivesTheFocusBack() {
        robot.clickOn("#key-filter");
        open();
        robot.type(KeyCode.TAB).push(KeyCode.CONTROL, KeyCode.DIGIT1);

        assertThat(found().getScene()).isSameAs(console.scene);
        assertThat(onFx(() -> console.scene.getFocusOwner().getId())).isEqualTo("palette-typed");
        robot.type(KeyCode.ESCAPE);
        assertThat(onFx(() -> console.scene.getFocusOwner().getId())).isEqualTo("key-filter");
    }

    @Test
    void aClickBesideThePaletteOnlyClosesIt() {
        open();
        robot.clickOn("#rail-learn");

        assertThat(robot.lookup("#palette-typed").tryQuery()).isEmpty();
        assertThat(robot.lookup("#rail-keys").queryAs(ToggleButton.class).isSelected())
                .isTrue();
    }

    @Test
    void manyLongKeysAreCutInTheMiddleAndTheRestIsCounted() throws Exception {
        console.network.snapshot(IntStream.range(0, 25)
                .mapToObj(i ->
                        held("tenant:" + "0123456789".repeat(11) + ":" + i, i + 1, System.nanoTime() + 60 * SECOND))
                .toArray(ReportedKey[]::new));
        open();
        robot.write("tenant");

        await().until(() -> onFx(() -> found().getItems().size()) == 22);
        assertThat(found().getItems().getLast().title()).isEqualTo("5 more keys match");
        Screenshots.save("palette-long-keys", console.window);
        assertThat(onFx(() -> LayoutFaults.in(console.window.lookup(".palette"))))
                .isEmpty();
    }

    private void open() {
        robot.push(KeyCode.CONTROL, KeyCode.K);
        assertThat(robot.lookup("#palette-typed").tryQuery()).isPresent();
    }

    private PaletteCommand chosen() {
        return found().getSelectionModel().getSelectedItem();
    }

    private ListView<PaletteCommand> found() {
        return robot.lookup("#palette-found").query();
    }
}
