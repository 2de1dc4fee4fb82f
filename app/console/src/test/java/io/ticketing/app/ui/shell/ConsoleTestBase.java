package io.ticketing.app.ui.shell;

import static io.ticketing.app.ui.shell.UiRobot.onFx;

import io.ticketing.app.settings.Settings.Language;
import io.ticketing.app.settings.Settings.Theme;
import java.nio.file.Path;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.framework.junit5.Start;

/** The set-up of window tests in which each test chooses the console's theme, size and language. */
@ExtendWith(UiRobot.class)
abstract class ConsoleTestBase {
    final UiRobot robot = new UiRobot();

    @TempDir
    Path folder;

    ConsoleFixture console;
    private Stage stage;

    @Start
    final void keepStage(Stage shown) {
        stage = shown;
    }

    /** Resets the language too, because all tests in the JVM share it. */
    @AfterEach
    final void closeConsole() throws Exception {
        if (console != null) {
            switchLanguage(Language.SYSTEM);
            console.close();
        }
    }

    final Path settings() {
        return folder.resolve("s.json");
    }

    final void openConsole(Theme theme, double width, double height) {
        console = onFx(() -> new ConsoleFixture(stage, settings(), theme, width, height));
    }

    final void switchLanguage(Language language) {
        robot.interact(() -> console.window.switchLanguage(language));
    }
}
