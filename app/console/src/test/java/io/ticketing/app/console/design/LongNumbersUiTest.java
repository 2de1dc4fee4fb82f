package io.ticketing.app.console.design;

import static io.ticketing.app.console.testing.UiRobot.onFx;
import static io.ticketing.app.operations.state.ClusterObservations.leads;
import static io.ticketing.app.operations.state.ClusterObservations.observer;
import static io.ticketing.app.operations.state.ClusterObservations.statisticsSignal;
import static io.ticketing.app.operations.testing.Observed.SECOND;
import static io.ticketing.app.operations.testing.Observed.granted;
import static io.ticketing.app.operations.testing.Observed.held;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.console.testing.Screenshots;
import io.ticketing.app.console.testing.ShownTexts;
import io.ticketing.app.operations.settings.Settings.Theme;
import io.ticketing.protocol.Key;
import javafx.scene.Node;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.text.Text;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that long numbers and notices are fully visible in a small window. */
@Tag("window")
class LongNumbersUiTest extends ConsoleTestBase {
    private static final long NUMBER = 1_030_931_200_005_012L;

    @BeforeEach
    void start() {
        openConsole(Theme.LIGHT, 1000, 640);
    }

    @Test
    void aLongTokenIsShownInFullAndTheColumnShrinksWhenTheTableIsFilledAnew() throws Exception {
        console.connect();
        console.network.snapshot(held("order:1", NUMBER, System.nanoTime() + 60 * SECOND));
        console.network.script(granted(1, "order:1", NUMBER));
        awaitFullNumberIn(".keys-table");
        robot.interact(() -> console.window.keys().selectedKeyProperty().set(Key.of("order:1")));
        robot.clickOn("#keys-events");
        awaitFullNumberIn(".events-table");
        awaitFullNumberIn(".holder-facts");
        awaitFullNumberIn(".key-events");
        Screenshots.take("keys-long-token", console.window);

        double wide = onFx(this::tokenWidth);
        robot.interact(() -> console.window.keys().selectedKeyProperty().set(null));
        console.network.snapshot();
        await().until(() -> onFx(() -> table(".keys-table").getItems().isEmpty()));
        console.network.snapshot(held("order:2", 7, System.nanoTime() + 60 * SECOND));
        await().until(() -> onFx(() -> tokenWidth() < wide));
    }

    private double tokenWidth() {
        return table(".keys-table")
                .getColumns()
                .filtered(column -> "TOKEN".equals(column.getId()))
                .getFirst()
                .getWidth();
    }

    @Test
    void aLongTermIsShownInFullAndPushesNoColumnOut() throws Exception {
        console.connectCluster();
        console.network.send(observer(0), statisticsSignal(leads(0, NUMBER, 1), System.nanoTime()));
        awaitFullNumberIn(".connection-bar");
        console.open("nodes");
        awaitFullNumberIn(".nodes-table");
        awaitFullNumberIn(".leader-changes");
        await().until(() -> onFx(() -> table(".nodes-table").getColumns().stream()
                        .mapToDouble(TableColumn::getWidth)
                        .sum()
                <= table(".nodes-table").getWidth()));
    }

    @Test
    void aClickShowsALongNoticeInFullWithinTheWindowsWidth() throws Exception {
        String notice = "The settings file is damaged. ".repeat(7) + NUMBER;
        robot.interact(() -> console.window.notifier().inform(notice));
        robot.clickOn("#notice");
        Node bar = robot.lookup("#notices").query();
        await().until(() -> onFx(() -> showsNumber(bar)));
        assertThat(onFx(bar::getLayoutBounds).getWidth()).isLessThanOrEqualTo(console.scene.getWidth());
    }

    private TableView<?> table(String selector) {
        return (TableView<?>) console.window.lookup(selector);
    }

    private void awaitFullNumberIn(String selector) {
        await(selector)
                .until(() -> onFx(
                        () -> console.window.lookupAll(selector).stream().anyMatch(LongNumbersUiTest::showsNumber)));
    }

    /** Checks the rendered text, which contains an ellipsis where a label is truncated. */
    private static boolean showsNumber(Node part) {
        return ShownTexts.nodes(part)
                .anyMatch(node -> node instanceof Text text
                        && text.getText().contains(Long.toString(NUMBER))
                        && text.localToScene(text.getLayoutBounds()).getMaxX()
                                <= part.getScene().getWidth());
    }
}
