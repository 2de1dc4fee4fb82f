package io.ticketing.app.console.testing;

import static io.ticketing.app.console.testing.UiRobot.onFx;

import io.ticketing.app.operations.settings.Settings.Language;
import io.ticketing.app.operations.settings.Settings.Theme;
import java.nio.file.Path;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.framework.junit5.Start;

/** The set-up of window tests in which each test chooses the console's theme, size and language. */
@ExtendWith(UiRobot.class)
public abstract class ConsoleTestBase {
    public final UiRobot robot = new UiRobot();

    @TempDir
    public Path folder;

    public ConsoleFixture console;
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

    public final Path settings() {
        return folder.resolve("s.json");
    }

    public final void openConsole(Theme theme, double width, double height) {
        console = onFx(() -> new ConsoleFixture(stage, settings(), theme, width, height));
    }

    public final void switchLanguage(Language language) {
        robot.interact(() -> console.window.switchLanguage(language));
    }
}
