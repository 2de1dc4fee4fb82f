package io.ticketing.app.console.shell;

import static io.ticketing.app.console.testing.UiRobot.onFx;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.testing.ConsoleFixture;
import io.ticketing.app.console.testing.UiRobot;
import io.ticketing.app.operations.settings.Settings;
import java.nio.file.Path;
import javafx.application.Platform;
import javafx.scene.control.Labeled;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.Clipboard;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

@ExtendWith(UiRobot.class)
class UncaughtErrorUiTest {
    @TempDir
    private Path folder;

    private ConsoleFixture console;

    @Start
    void start(Stage stage) {
        console = new ConsoleFixture(stage, folder.resolve("s.json"), Settings.Theme.LIGHT, 1_000, 700);
    }

    @AfterEach
    void stop() throws Exception {
        console.close();
    }

    @Test
    void anErrorShowsANoticeWithCopyableDetailsAndTheConsoleKeepsRunning(FxRobot robot) throws Exception {
        Platform.runLater(() -> console.window.showError("It broke.", "the details"));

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
