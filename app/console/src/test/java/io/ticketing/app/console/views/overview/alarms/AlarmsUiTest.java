package io.ticketing.app.console.views.overview.alarms;

import static io.ticketing.app.console.testing.UiRobot.onFx;
import static io.ticketing.app.operations.testing.Observed.SECOND;
import static io.ticketing.app.operations.testing.Observed.held;
import static io.ticketing.app.operations.testing.Observed.waiter;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.console.testing.LayoutFaults;
import io.ticketing.app.console.testing.Screenshots;
import io.ticketing.app.console.testing.ShownTexts;
import io.ticketing.app.operations.settings.Settings.Language;
import io.ticketing.app.operations.settings.Settings.Theme;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.TableView;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Follows an alarm from typing its threshold to opening the key that exceeded it, using the badge, the mouse and the
 * keyboard.
 */
@Tag("window")
class AlarmsUiTest extends ConsoleTestBase {

    private final BlockingQueue<String> onDesktop = new LinkedBlockingQueue<>();

    @ParameterizedTest
    @CsvSource("LIGHT, 900, 600, GERMAN")
    void anExceededThresholdLeadsToItsKey(Theme theme, double width, double height, Language language)
            throws Exception {
        openConsole(theme, width, height);
        String suffix = theme.name().toLowerCase(Locale.ROOT) + "-" + (int) width;
        robot.interact(() -> {
            console.window.switchLanguage(language);
            console.window.enableDesktopNotices((title, text, _) -> onDesktop.add(title + ": " + text));
        });
        robot.push(KeyCode.CONTROL, KeyCode.DIGIT1);
        robot.clickOn("#rail-preferences").clickOn("#preferences-page-thresholds");
        Screenshots.take("alarms-empty-" + suffix, console.window);
        assertThat(LayoutFaults.in(robot.lookup("#preferences").query())).isEmpty();
        robot.clickOn("#threshold-field").write("waiters>1x");
        assertThat(robot.isDisabled("#threshold-add")).isTrue();
        Screenshots.take(
                "alarms-problem-" + suffix, robot.lookup(".dialog-pane").query());
        robot.type(KeyCode.BACK_SPACE).type(KeyCode.ENTER).clickOn("#preferences-close");
        crowd();
        await().until(() -> robot.isVisible("#alarm-badge"));
        Screenshots.take("alarms-badge-" + suffix, console.window);

        robot.clickOn("#alarm-badge");
        robot.interact(
                () -> robot.lookup("#overview-alarms").queryAs(Hyperlink.class).fire());
        TableView<?> alarms = alarms();
        await().untilAsserted(() -> assertThat(ShownTexts.of(alarms))
                .as("an active alarm has a state and no end")
                .contains("order:1", "Aktiv", "–"));
        Screenshots.take("alarms-" + suffix, console.window);
        await().until(() -> robot.lookup("#finding-open").tryQuery().isPresent());
        robot.interact(
                () -> robot.lookup("#finding-open").queryAs(Hyperlink.class).fire());
        robot.interact(() -> robot.lookup("#finding-thresholds").queryButton().fire());
        assertThat(robot.isVisible(".thresholds")).isTrue();
        robot.clickOn("#preferences-close");
        robot.interact(() -> robot.lookup("Schlüssel anzeigen").query().requestFocus());
        robot.type(KeyCode.SPACE);
        await().until(
                        () -> onFx(() ->
                                console.window.keys().selectedKeyProperty().get()),
                        Key.of("order:1")::equals);
    }

    private void crowd() {
        console.connect();
        long now = System.nanoTime();
        console.network.snapshot(
                held("order:1", 12, now + 60 * SECOND, List.of(waiter(8, now), waiter(9, now), waiter(10, now))),
                held("stock:A", 13, now + 60 * SECOND, List.of(waiter(11, now), waiter(12, now))));
    }

    private TableView<?> alarms() {
        return robot.lookup("#alarms-table").queryTableView();
    }
}
