package io.ticketing.app.console.design;

import static io.ticketing.app.console.testing.UiRobot.onFx;
import static io.ticketing.app.operations.testing.Observed.SECOND;
import static io.ticketing.app.operations.testing.Observed.granted;
import static io.ticketing.app.operations.testing.Observed.held;
import static io.ticketing.app.operations.testing.Observed.waiter;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.console.testing.LayoutFaults;
import io.ticketing.app.console.testing.Screenshots;
import io.ticketing.app.console.testing.ShownTexts;
import io.ticketing.app.operations.settings.Settings;
import io.ticketing.protocol.Key;
import java.util.List;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.Region;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests changing the size of the text. {@link LayoutUiTest} checks the views at large sizes. */
@Tag("window")
class TextSizeUiTest extends ConsoleTestBase {

    @BeforeEach
    void start() {
        openConsole(Settings.Theme.LIGHT, 1_280, 800);
    }

    @Test
    void shortcutsChangeTheTextSizeAndRowsGrowWithTheText() throws Exception {
        fill();
        double before =
                onFx(() -> robot.lookup(".keys-table").queryAs(TableView.class).getFixedCellSize());
        robot.push(KeyCode.CONTROL, KeyCode.EQUALS).push(KeyCode.CONTROL, KeyCode.EQUALS);
        assertThat(onFx(() ->
                        robot.lookup(".keys-table").queryAs(TableView.class).getFixedCellSize()))
                .isEqualTo(before * 1.25);

        robot.push(KeyCode.CONTROL, KeyCode.DIGIT0);
        assertThat(onFx(() ->
                        robot.lookup(".keys-table").queryAs(TableView.class).getFixedCellSize()))
                .isEqualTo(before);
    }

    @Test
    void columnsGrowWithTheTextEvenInTheOpenView() throws Exception {
        fill();
        TableView<?> table = robot.lookup(".keys-table").query();
        TableColumn<?, ?> leaseLeft = table.getColumns().get(4);
        robot.interact(() -> console.window.keys().selectedKeyProperty().set(null));
        double before = onFx(leaseLeft::getWidth);
        setTextSize(200);

        await().untilAsserted(() -> assertThat(onFx(leaseLeft::getWidth)).isCloseTo(2 * before, withinPercentage(5)));
        assertThat(onFx(leaseLeft::isVisible)).isTrue();
        await().untilAsserted(() -> assertThat(LayoutFaults.in(table)).isEmpty());
        assertThat(onFx(() -> table.localToScene(0, 0).getY()))
                .as("the filter stands above the table, and below the bar")
                .isGreaterThan(onFx(() -> filterBottom()));
        assertThat(onFx(() ->
                        robot.lookup("#key-filter").query().localToScene(0, 0).getY()))
                .isGreaterThanOrEqualTo(onFx(
                        () -> robot.lookup(".rail").query().localToScene(0, 0).getY()));
    }

    private double filterBottom() {
        Region filter = robot.lookup("#key-filter").query();
        return filter.localToScene(0, filter.getHeight()).getY();
    }

    @Test
    void theSettingsChangeTheLanguageAtOnceAndStayOpen() throws Exception {
        robot.interact(() ->
                robot.lookup("#rail-preferences").queryAs(ButtonBase.class).fire());
        robot.clickOn("#preferences-language-german");
        await().until(() -> "Schlüssel".equals(robot.textOf("#rail-keys")));
        Screenshots.take("preferences-de", robot.lookup("#preferences").query());
        assertThat(ShownTexts.of(robot.lookup("#preferences").query())).contains("Sprache", "Animationen");
    }

    private void fill() throws Exception {
        console.connect();
        long now = System.nanoTime();
        console.network.snapshot(
                held(
                        "order:2026-1042",
                        5_012,
                        now + 317 * SECOND,
                        List.of(waiter(8, now - 2 * SECOND), waiter(9, now))),
                held("stock:A", 5_013, now + 328 * SECOND, List.of(waiter(11, now - 9 * SECOND))),
                held("payment:77", -2, now + 325 * SECOND));
        console.network.script(granted(1, "order:2026-1042", 5_012), granted(2, "stock:A", 5_013));
        console.network.sendStatistics(13, 1_204);
        robot.interact(() -> console.window.keys().selectedKeyProperty().set(Key.of("order:2026-1042")));
    }
}
