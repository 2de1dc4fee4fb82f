package io.ticketing.app.console.design;

import static io.ticketing.app.console.testing.UiRobot.onFx;
import static io.ticketing.app.operations.testing.Observed.SECOND;
import static io.ticketing.app.operations.testing.Observed.granted;
import static io.ticketing.app.operations.testing.Observed.held;
import static io.ticketing.app.operations.testing.Observed.waiter;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.testing.Bundles;
import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.console.testing.ShownTexts;
import io.ticketing.app.operations.settings.Settings;
import io.ticketing.app.operations.settings.Settings.Language;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.TreeSet;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that the language can be switched without a restart, and that nothing else changes. */
@Tag("window")
class LanguageUiTest extends ConsoleTestBase {

    @BeforeEach
    void connect() {
        openConsole(Settings.Theme.LIGHT, 1_240, 760);
        console.connect();
        long now = System.nanoTime();
        console.network.snapshot(
                held("order:1", 12, now + 60 * SECOND, List.of(waiter(8, now - SECOND))),
                held("stock:A", 1_234_567, now + 60 * SECOND));
        console.network.script(granted(1, "order:1", 12), granted(2, "stock:A", 1_234_567));
        console.network.sendStatistics(13, 1_204);
    }

    @Test
    void aChosenValueWithANumberIsTranslated() {
        console.open("recordings");
        ComboBox<Integer> limit = robot.lookup("#recordings-limit").query();
        robot.interact(() -> limit.setValue(5_000));

        switchLanguage(Language.GERMAN);

        assertThat(robot.textOf("#recordings-limit > .list-cell")).startsWith("4,9");
    }

    @Test
    void thePaletteLeadsToGermanAndBack() throws Exception {
        robot.interact(() -> console.select(Key.of("stock:A")));
        palette("german");
        await().until(() -> "Schlüssel".equals(onFx(() -> view("keys").getText())));

        palette("englisch");
        await().until(() -> "Keys".equals(onFx(() -> view("keys").getText())));
        assertThat(robot.textOf("#action-force")).isEqualTo("Force release…");
    }

    @Test
    void shortcutsUseTheKeyNamesOfAGermanKeyboard() throws Exception {
        switchLanguage(Language.GERMAN);
        robot.type(KeyCode.F1);

        await().until(() -> robot.lookup(".shortcut-keys").tryQuery().isPresent());
        assertThat(robot.lookup(".shortcut-keys").queryAllAs(Label.class))
                .extracting(Label::getText)
                .contains("Leertaste", "Strg+K", "Umschalt+F10");
        robot.type(KeyCode.ESCAPE);
    }

    @Test
    void selectionAndTypedTextSurviveALanguageSwitch() throws Exception {
        robot.interact(() -> {
            robot.lookup("#key-filter").queryAs(TextField.class).setText("stock");
            console.window.keys().selectedKeyProperty().set(Key.of("stock:A"));
        });
        assertThat(onFx(() -> console.window.keys().shown().size())).isEqualTo(1);
        switchLanguage(Language.GERMAN);

        assertThat(robot.textOf("#key-filter")).isEqualTo("stock");
        assertThat(onFx(() -> console.window.keys().selectedKeyProperty().get()))
                .isEqualTo(Key.of("stock:A"));
        assertThat(onFx(() -> console.window.keys().shown().size())).isEqualTo(1);
        await().untilAsserted(() -> assertThat(ShownTexts.of(console.window)).contains("1234567", "1 gefunden"));
    }

    /** Each view is opened in English first, so that it has displayed the texts that it must then translate. */
    @Test
    void noViewKeepsAWordOfTheOtherLanguage() throws Exception {
        Bundles english = Bundles.english();
        Bundles german = Bundles.german();
        assertThat(ShownTexts.of(console.window)).anyMatch(text -> english.matches(text) && !german.matches(text));
        assertThat(german.matches("Überblick")).isTrue();
        TreeSet<String> left = new TreeSet<>();
        for (String view : console.viewIds()) {
            console.open(view);
            switchLanguage(Language.GERMAN);
            ShownTexts.of(console.window).stream()
                    .filter(text -> english.matches(text) && !german.matches(text))
                    .forEach(left::add);
            switchLanguage(Language.ENGLISH);
            ShownTexts.of(console.window).stream()
                    .filter(text -> german.matches(text) && !english.matches(text))
                    .forEach(left::add);
        }
        assertThat(left).isEmpty();
    }

    private ToggleButton view(String id) {
        return robot.lookup("#rail-" + id).queryAs(ToggleButton.class);
    }

    private void palette(String typed) {
        robot.push(KeyCode.CONTROL, KeyCode.K);
        await().until(() -> robot.lookup("#palette-typed").tryQuery().isPresent());
        robot.write(typed).type(KeyCode.ENTER);
        await().until(() -> robot.lookup("#palette-typed").tryQuery().isEmpty());
    }
}
