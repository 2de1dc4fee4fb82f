package io.ticketing.app.console.pictures;

import static io.ticketing.app.console.testing.UiRobot.onFx;
import static io.ticketing.app.operations.testing.Observed.SECOND;
import static io.ticketing.app.operations.testing.Observed.held;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.kit.EmptyView;
import io.ticketing.app.console.shell.ConsoleWindow;
import io.ticketing.app.console.testing.BusyServer;
import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.console.testing.LayoutFaults;
import io.ticketing.app.console.testing.Screenshots;
import io.ticketing.app.console.testing.ShownTexts;
import io.ticketing.app.operations.settings.Settings.Language;
import io.ticketing.app.operations.settings.Settings.Theme;
import io.ticketing.app.operations.testing.EventScript;
import io.ticketing.observer.Signal;
import io.ticketing.protocol.Key;
import java.io.IOException;
import java.util.Locale;
import java.util.Set;
import javafx.scene.Node;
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
        assertThat(robot.textOf("#replay-banner")).startsWith("Recording of 10.0.3.1:5325 (monday.rec), as of ");

        // The server sent three batches of events, and the keys arrived before the last one.
        robot.clickOn("#replay-next").clickOn("#replay-next").clickOn("#replay-next");
        await().until(() -> isThere(past, "stock:A") && !isThere(past, "before"));
        robot.interact(() -> past.keys().selectedKeyProperty().set(Key.of("stock:A")));
        Node force = onFx(() -> past.lookup("#action-force"));
        assertThat(force.isVisible()).isTrue();
        assertThat(force.isDisabled()).isTrue();
        assertThat(force.getAccessibleHelp()).contains("recorded data, which cannot be changed");
        Screenshots.take("replay-" + suffix, past);
        compare(past, suffix);

        robot.clickOn("#replay-slider").type(KeyCode.HOME);
        await().until(() -> isThere(past, "before") && !isThere(past, "stock:A"));
    }

    @Test
    @Tag("long")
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

        await().until(() -> !past.insights().newest().blockers().worst().isEmpty());
        assertFits(past, "overview", "Kapazität");
        robot.interact(() -> past.show(Key.of(BusyServer.UUID_KEY)));
        assertFits(past, "keys", "job:nightly");
        assertFits(past, "patterns", "job:nightly");
        assertFits(past, "blockers", "job:nightly");
        assertFits(past, "timeline", "Zeitraum");
        assertFits(past, "events", "user:1");
        assertFits(past, "cluster", "Limits");
        robot.interact(() -> past.open("compare"));
        assertFaultless(past, "compare");
        compare(past, "german");
        assertFaultless(past, "compared");

        assertThat(robot.lookup("#comparison-figures").queryTableView().getVisibleLeafColumns())
                .hasSize(17);
    }

    /** A view of a replay gets its data from a worker at some later tick, so this first waits until the data is shown. */
    private void assertFits(ConsoleWindow window, String view, String awaited) throws IOException {
        robot.interact(() -> window.open(view));
        await().untilAsserted(() -> assertThat(onFx(() -> ShownTexts.of(window.getCenter())))
                .as(view)
                .anyMatch(text -> text.contains(awaited)));
        await(view + " has no empty part")
                .until(() -> onFx(
                        () -> LayoutFaults.visibleNodes(window.getCenter()).noneMatch(EmptyView.class::isInstance)));
        assertFaultless(window, view);
    }

    private static void assertFaultless(ConsoleWindow window, String name) throws IOException {
        Set<String> faults = LayoutFaults.in(window);
        Screenshots.save("layout-replay-" + name, window);
        assertThat(faults).as(name).isEmpty();
    }

    private void record(String suffix) throws Exception {
        console.connect();
        console.network.snapshot(held("before", 1, System.nanoTime() + 9 * SECOND));
        console.open("recordings");
        robot.interact(() -> robot.lookup("#recordings-new")
                .queryAs(TextField.class)
                .setText(folder.resolve("monday.rec").toString()));
        await().until(() -> !robot.isDisabled("#recordings-record"));
        robot.clickOn("#recordings-record");
        await().until(() -> robot.textOf("#recordings-status").startsWith("Recording to "));
        new BusyServer(console.network, System.nanoTime()).play();
        console.network.send(new Signal.Events(
                new EventScript(System.nanoTime()).busy(6, "user:1").take(), 0));
        Screenshots.take("recordings-" + suffix, console.window);
        robot.clickOn("#recordings-record");
        await().until(() -> robot.textOf("#recordings-status").contains(" is complete: "));
    }

    /** Compares the recording with itself, so nothing differs and both sides have the same statistics. */
    private void compare(ConsoleWindow past, String suffix) throws Exception {
        robot.interact(() -> {
            past.open("compare");
            robot.lookup("#comparison-file")
                    .queryAs(TextField.class)
                    .setText(folder.resolve("monday.rec").toString());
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
}
