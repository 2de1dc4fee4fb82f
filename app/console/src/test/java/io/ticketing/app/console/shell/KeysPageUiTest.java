package io.ticketing.app.console.shell;

import static io.ticketing.app.console.testing.UiRobot.onFx;
import static io.ticketing.app.operations.testing.Observed.SECOND;
import static io.ticketing.app.operations.testing.Observed.held;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.testing.ConsoleFixture;
import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.operations.settings.Settings;
import io.ticketing.app.operations.settings.Settings.Language;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import javafx.scene.layout.Region;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests how the key table shares the window with the details. */
@Tag("window")
class KeysPageUiTest extends ConsoleTestBase {
    private static final String KEY = "order:1";

    @BeforeEach
    void showOneKey() {
        openConsole(Settings.Theme.LIGHT, 1_280, 800);
        console.connect();
        console.network.snapshot(held(KEY, 1, System.nanoTime() + 600 * SECOND));
        await().until(() -> robot.lookup(KEY).tryQuery().isPresent());
    }

    @Test
    void theTableHasTheWholeWidthUntilAKeyIsSelectedAndItsRowsStayInPlace() {
        switchLanguage(Language.GERMAN);
        for (int width : List.of(1_280, 880, 560)) {
            resizeTo(width);
            awaitShareOfTable(1);
            double top = topOfRow();

            robot.clickOn(KEY);
            await().until(() -> robot.lookup(".details-view").tryQuery().isPresent());
            assertThat(topOfRow()).as("at %d pixels", width).isEqualTo(top);

            robot.type(KeyCode.ESCAPE);
        }
    }

    @Test
    void closingTheDetailsLeavesTheKeyboardInTheTable() {
        robot.clickOn(KEY);
        awaitShareOfTable(0.72);

        robot.clickOn("#details-close");

        awaitShareOfTable(1);
        assertThat(onFx(() -> console.scene.getFocusOwner().getId())).isEqualTo("keys-table");
    }

    @Test
    void theDetailsFollowALanguageThatWasChosenWhileTheyWereClosed() {
        switchLanguage(Language.GERMAN);

        robot.clickOn(KEY);

        awaitShareOfTable(0.72);
        assertThat(robot.lookup("#details-close").query().getAccessibleText()).isEqualTo("Details schließen");
    }

    @Test
    void aDraggedDividerOutlastsASmallWindowAndClosedDetailsAndIsSaved() {
        robot.clickOn(KEY);
        awaitShareOfTable(0.72);
        Node details = robot.lookup(".details-view").query();
        robot.moveTo(onFx(() -> details.localToScreen(-1, 200)))
                .press(MouseButton.PRIMARY)
                .moveBy(48, 0)
                .release(MouseButton.PRIMARY);
        awaitShareOfTable(0.76);

        resizeTo(900);
        awaitShareOfTable(0.71);
        robot.clickOn("#details-close");
        awaitShareOfTable(1);
        resizeTo(1_280);
        robot.interact(console.window::saveLayout).clickOn(KEY);

        awaitShareOfTable(0.76);
        assertThat(console.keeper
                        .current()
                        .layoutOf(ConsoleFixture.TARGET)
                        .splits()
                        .get("details"))
                .isCloseTo(0.76, within(0.01));
    }

    private void resizeTo(int width) {
        robot.interact(() -> console.stage.setWidth(width));
        await().until(() -> onFx(() -> Math.abs(console.window.getWidth() - width) < 20));
    }

    private double topOfRow() {
        return onFx(() -> console.window
                .lookup("#keys-table .table-row-cell:filled")
                .localToScene(0, 0)
                .getY());
    }

    private void awaitShareOfTable(double share) {
        Region table = robot.lookup("#keys-table").query();
        await().untilAsserted(() -> assertThat(onFx(() -> table.getWidth()
                        / console.window.getCenter().getLayoutBounds().getWidth()))
                .isCloseTo(share, within(0.01)));
    }
}
