package io.ticketing.app.console.shell.export;

import static io.ticketing.app.console.testing.UiRobot.onFx;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.operations.settings.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import javafx.scene.control.Button;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("window")
class ExportUiTest extends ConsoleTestBase {
    @Test
    void onlyAButtonOfItsOwnReplacesAFile(@TempDir Path exports) throws IOException {
        Path file = Files.writeString(exports.resolve("old.csv"), "precious");
        openConsole(Settings.Theme.LIGHT, 1_280, 720);
        console.connect();
        console.network.snapshot();
        robot.push(KeyCode.CONTROL, KeyCode.DIGIT2).push(KeyCode.CONTROL, KeyCode.E);
        robot.interact(
                () -> robot.lookup("#export-file").queryAs(TextField.class).setText(file.toString()));

        for (int click = 0; click < 2; click++) {
            robot.clickOn("#export-button").awaitText("#export-note", "already exists");
        }
        Button replace = robot.lookup("#export-replace").queryButton();
        assertThat(onFx(replace::isFocused)).isFalse();
        robot.interact(replace::requestFocus).type(KeyCode.ENTER).awaitText("#export-note", "already exists");
        assertThat(file).hasContent("precious");

        robot.clickOn(replace).awaitText("#export-note", "written");
        assertThat(file).content().doesNotContain("precious");
    }
}
