package io.ticketing.app.console.shell;

import static io.ticketing.app.console.testing.UiRobot.onFx;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.operations.settings.Settings;
import javafx.scene.control.Labeled;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.Clipboard;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("window")
class UncaughtErrorUiTest extends ConsoleTestBase {

    @BeforeEach
    void start() {
        openConsole(Settings.Theme.LIGHT, 1_000, 700);
    }

    @Test
    void anErrorShowsANoticeWithCopyableDetailsAndTheConsoleKeepsRunning() throws Exception {
        robot.interact(() -> console.window.showError("It broke.", "the details"));

        await().until(() -> robot.lookup("Copy details").tryQuery().isPresent());
        assertThat(robot.lookup((Labeled label) ->
                                String.valueOf(label.getText()).contains("It broke."))
                        .tryQuery())
                .isPresent();
        robot.clickOn("Copy details");
        await().until(() ->
                "the details".equals(onFx(() -> Clipboard.getSystemClipboard().getString())));
        robot.clickOn("#rail-actions");
        await().until(() -> robot.lookup("#rail-actions").<ToggleButton>query().isSelected());
    }
}
