package io.ticketing.app.console.pictures;

import static io.ticketing.app.console.testing.UiRobot.onFx;
import static io.ticketing.app.operations.testing.Observed.SECOND;
import static io.ticketing.app.operations.testing.Observed.held;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.shell.ConsoleWindow;
import io.ticketing.app.console.testing.BusyServer;
import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.console.testing.LayoutFaults;
import io.ticketing.app.console.testing.Screenshots;
import io.ticketing.app.console.testing.UiRobot;
import io.ticketing.app.operations.settings.Settings.Language;
import io.ticketing.app.operations.settings.Settings.Theme;
import io.ticketing.app.operations.testing.EventScript;
import io.ticketing.observer.Signal;
import io.ticketing.protocol.Key;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import javafx.scene.Node;
import javafx.scene.control.Labeled;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Records a server and navigates through the recording. A screenshot of each step goes to target/screenshots. */
@Tag("window")
class RecordingScreenshotsTest extends ConsoleTestBase {

    @ParameterizedTest
    @CsvSource({"LIGHT, 1240, 760", "DARK, 1240, 760"})
    @Tag("pictures")
    void aReplayDrawsInBothThemes(Theme theme, double width, double height) throws Exception {
        aRecordingIsReplayedMomentByMoment(theme, width, height);
    }

    @ParameterizedTest
    @CsvSource("LIGHT, 1000, 640")
    void aRecordingIsReplayedMomentByMoment(Theme theme, double width, double height) throws Exception {
        openConsole(theme, width, height);
        String suffix = theme.name().toLowerCase(Locale.ROOT) + "-" + (int) width;
        record(suffix);
        robot.clickOn("#recordings-open");
        await().until(() -> robot.lookup("#replay-banner").tryQuery().isPresent());
        ConsoleWindow past = onFx(() -> sized(width, height));
        await().until(() -> isThere(past, "before"));
        assertThat(text("#replay-banner")).startsWith("Recording of 10.0.3.1:5325 (monday.rec), as of ");

        // The server sent three batches of events, and the keys arrived before the last one.
        robot.clickOn("#replay-next").clickOn("#replay-next").clickOn("#replay-next");
        await().until(() -> isThere(past, "stock:A") && !isThere(past, "before"));
        onFx(() -> {
            past.keys().selectedKeyProperty().set(Key.of("stock:A"));
            return null;
        });
        Node force = await().until(
                        () -> onFx(() -> past.lookup("#action-force")), button -> button != null && button.isVisible());
        assertThat(force.isDisabled()).isTrue();
        assertThat(force.getAccessibleHelp()).contains("recorded data, which cannot be changed");
        Screenshots.take("replay-" + suffix, past);
        compare(past, suffix);

        robot.clickOn("#replay-slider").type(KeyCode.HOME);
        await().until(() -> isThere(past, "before") && !isThere(past, "stock:A"));
    }

    @Test
    void theSmallestReplayWindowFitsGerman() throws Exception {
        openConsole(Theme.LIGHT, 1024, 700);
        record("german");
        switchLanguage(Language.GERMAN);
        robot.clickOn("#recordings-open");
        await().until(() -> robot.lookup("#replay-banner").tryQuery().isPresent());
        ConsoleWindow past = onFx(() -> sized(1024, 700));
        await().until(() -> isThere(past, "before"));
        robot.clickOn("#replay-slider").type(KeyCode.END);
        await().until(() -> isThere(past, BusyServer.UUID_KEY));

        for (String view :
                List.of("overview", "keys", "patterns", "blocking", "timeline", "events", "cluster", "compare")) {
            robot.interact(() -> past.open(view));
            if (view.equals("events")) {
                await().until(() -> onFx(() -> past.lookup(".events-table .table-row-cell:filled") != null));
            }
            awaitFaultless(past, view);
        }
        compare(past, "german");
        awaitFaultless(past, "compared");

        assertThat(robot.lookup("#comparison-figures").queryTableView().getVisibleLeafColumns())
                .hasSize(17);
    }

    /** A view of a replay gets its rows from a worker at some later tick, and only then fits its columns. */
    private static void awaitFaultless(ConsoleWindow window, String name) throws IOException {
        await().untilAsserted(() -> {
            UiRobot.settleTables();
            assertThat(onFx(() -> LayoutFaults.in(window))).as(name).isEmpty();
        });
        Screenshots.save("layout-replay-" + name, window);
    }

    private void record(String suffix) throws Exception {
        console.connectAndAwaitKeys();
        console.network.snapshot(held("before", 1, System.nanoTime() + 9 * SECOND));
        console.open("recordings");
        onFx(() -> {
            robot.lookup("#recordings-new")
                    .queryAs(TextField.class)
                    .setText(folder.resolve("monday.rec").toString());
            return null;
        });
        await().until(() -> !robot.lookup("#recordings-record").query().isDisabled());
        robot.clickOn("#recordings-record");
        await().until(() -> text("#recordings-status").startsWith("Recording to "));
        new BusyServer(console.network, System.nanoTime()).play();
        console.network.send(new Signal.Events(
                new EventScript(System.nanoTime()).busy(6, "user:1").take(), 0));
        Screenshots.take("recordings-" + suffix, console.window);
        robot.clickOn("#recordings-record");
        await().until(() -> text("#recordings-status").contains(" is complete: "));
    }

    /** Compares the recording with itself, so nothing differs and both sides have the same statistics. */
    private void compare(ConsoleWindow past, String suffix) throws Exception {
        onFx(() -> {
            past.open("compare");
            robot.lookup("#comparison-file")
                    .queryAs(TextField.class)
                    .setText(folder.resolve("monday.rec").toString());
            return null;
        });
        robot.clickOn("#comparison-compare");
        await().until(() ->
                !robot.lookup("#comparison-keys").queryTableView().getItems().isEmpty());
        Screenshots.take("compare-" + suffix, past);
    }

    private ConsoleWindow sized(double width, double height) {
        Node root = robot.lookup("#replay-banner").query().getScene().getRoot();
        root.getScene().getWindow().setWidth(width);
        root.getScene().getWindow().setHeight(height);
        return (ConsoleWindow) root;
    }

    private static boolean isThere(ConsoleWindow window, String key) throws Exception {
        return onFx(() -> window.keys().row(Key.of(key)).isPresent());
    }

    private String text(String query) {
        return robot.lookup(query).queryAs(Labeled.class).getText();
    }
}
