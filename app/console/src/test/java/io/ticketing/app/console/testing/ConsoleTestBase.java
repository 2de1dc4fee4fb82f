package io.ticketing.app.console.testing;

import static io.ticketing.app.console.testing.UiRobot.onFx;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.ConsoleApp;
import io.ticketing.app.console.ConsoleOptions;
import io.ticketing.app.console.ConsoleSecrets;
import io.ticketing.app.console.Startup;
import io.ticketing.app.operations.settings.Settings.Language;
import io.ticketing.app.operations.settings.Settings.Theme;
import java.nio.file.Path;
import java.util.concurrent.TimeoutException;
import javafx.application.Application;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.ComboBox;
import javafx.scene.input.KeyCode;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxToolkit;

/** The base of every test of the whole console. A test opens one console, and this class closes it. */
@ExtendWith(UiRobot.class)
public abstract class ConsoleTestBase {
    public final UiRobot robot = new UiRobot();

    @TempDir
    public Path folder;

    public ConsoleFixture console;
    private AutoCloseable services = () -> {};

    /** Closes all windows and stops the console. A test may call it early, for example before it stops its server. */
    @AfterEach
    public final void closeConsole() throws Exception {
        try (AutoCloseable _ = services) {
            services = () -> {};
            UiRobot.closeWindows();
        }
    }

    public final Path settings() {
        return folder.resolve("s.json");
    }

    public final void openConsole(Theme theme, double width, double height) {
        openConsole(theme, width, height, new Startup.StartPage());
    }

    public final void openConsole(Theme theme, double width, double height, Startup asked) {
        console = onFx(() -> new ConsoleFixture(settings(), theme, width, height, asked));
        services = console::close;
        Settling.settle();
    }

    /** Starts the whole application with nothing replaced, and returns its first stage. It does not set {@link #console}. */
    public final Stage launchApplication() throws TimeoutException {
        return launchApplication(new Startup.StartPage());
    }

    public final Stage launchApplication(Startup startup) throws TimeoutException {
        Stage stage = FxToolkit.registerStage(Stage::new);
        Thread.UncaughtExceptionHandler failsTheTest = Thread.getDefaultUncaughtExceptionHandler();
        Application application = FxToolkit.setupApplication(() ->
                new ConsoleApp(ConsoleOptions.of(startup, ConsoleSecrets.NONE).withSettings(settings())));
        services = () -> {
            // The application's own handler would hide the errors of all later tests.
            Thread.setDefaultUncaughtExceptionHandler(failsTheTest);
            FxToolkit.cleanupApplication(application);
        };
        return stage;
    }

    /** Fills in the form for a release, and sends it. */
    public final void typeRelease(String key, String token) {
        console.open("actions");
        robot.clickOn("#actions-release")
                .write(key)
                .clickOn("#release-token")
                .write(token)
                .confirm();
    }

    public final void setTextSize(int percent) {
        robot.interact(() ->
                robot.lookup("#rail-preferences").queryAs(ButtonBase.class).fire());
        await().until(() -> robot.lookup("#preferences-size").tryQuery().isPresent());
        robot.interact(() -> {
            ComboBox<Integer> size = robot.lookup("#preferences-size").query();
            size.setValue(percent);
        });
        robot.type(KeyCode.ESCAPE);
        await().until(() -> robot.lookup("#preferences-size").tryQuery().isEmpty());
    }

    public final void switchLanguage(Language language) {
        robot.interact(() -> console.window.switchLanguage(language));
    }
}
