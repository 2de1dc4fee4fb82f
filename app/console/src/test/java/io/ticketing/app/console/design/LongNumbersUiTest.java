package io.ticketing.app.console.design;

import static io.ticketing.app.operations.state.ClusterObservations.leads;
import static io.ticketing.app.operations.state.ClusterObservations.observer;
import static io.ticketing.app.operations.state.ClusterObservations.statisticsSignal;
import static io.ticketing.app.operations.testing.Observed.SECOND;
import static io.ticketing.app.operations.testing.Observed.granted;
import static io.ticketing.app.operations.testing.Observed.held;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.testfx.util.WaitForAsyncUtils.asyncFx;

import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.console.testing.Screenshots;
import io.ticketing.app.console.testing.ShownTexts;
import io.ticketing.app.operations.settings.Settings.Theme;
import io.ticketing.protocol.Key;
import java.util.concurrent.Callable;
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
        await().until(() -> !console.network.subscriptions.isEmpty());
        console.network.snapshot(held("order:1", NUMBER, System.nanoTime() + 60 * SECOND));
        console.network.script(granted(1, "order:1", NUMBER));
        awaitFullNumberIn(".keys-table");
        asyncFx(() -> console.window.keys().selectedKeyProperty().set(Key.of("order:1")))
                .get();
        robot.clickOn("#keys-events");
        awaitFullNumberIn(".events-table");
        awaitFullNumberIn(".holder-facts");
        awaitFullNumberIn(".key-events");
        Screenshots.take("keys-long-token", console.window);

        double wide = asyncFx(this::tokenWidth).get();
        asyncFx(() -> console.window.keys().selectedKeyProperty().set(null)).get();
        console.network.snapshot();
        await().until(asked(() -> table(".keys-table").getItems().isEmpty()));
        console.network.snapshot(held("order:2", 7, System.nanoTime() + 60 * SECOND));
        await().until(asked(() -> tokenWidth() < wide));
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
        await().until(() -> console.network.asked.size() == 3);
        console.network.send(observer(0), statisticsSignal(leads(0, NUMBER, 1), System.nanoTime()));
        awaitFullNumberIn(".connection-bar");
        asyncFx(() -> console.window.open("nodes")).get();
        awaitFullNumberIn(".nodes-table");
        awaitFullNumberIn(".leader-changes");
        await().until(asked(() -> table(".nodes-table").getColumns().stream()
                        .mapToDouble(TableColumn::getWidth)
                        .sum()
                <= table(".nodes-table").getWidth()));
    }

    @Test
    void aClickShowsALongNoticeInFullWithinTheWindowsWidth() throws Exception {
        String notice = "The settings file is damaged. ".repeat(7) + NUMBER;
        asyncFx(() -> console.window.notifier().inform(notice)).get();
        robot.clickOn("#notice");
        Node bar = robot.lookup("#notices").query();
        await().until(asked(() -> showsNumber(bar)));
        assertThat(asyncFx(bar::getLayoutBounds).get().getWidth()).isLessThanOrEqualTo(console.scene.getWidth());
    }

    private TableView<?> table(String selector) {
        return (TableView<?>) console.window.lookup(selector);
    }

    private void awaitFullNumberIn(String selector) {
        await(selector).until(asked(() -> console.window.lookupAll(selector).stream()
                .anyMatch(LongNumbersUiTest::showsNumber)));
    }

    /** Checks the rendered text, which contains an ellipsis where a label is truncated. */
    private static boolean showsNumber(Node part) {
        return ShownTexts.nodes(part)
                .anyMatch(node -> node instanceof Text text
                        && text.getText().contains(Long.toString(NUMBER))
                        && text.localToScene(text.getLayoutBounds()).getMaxX()
                                <= part.getScene().getWidth());
    }

    private static Callable<Boolean> asked(Callable<Boolean> onFx) {
        return () -> asyncFx(onFx).get();
    }
}
