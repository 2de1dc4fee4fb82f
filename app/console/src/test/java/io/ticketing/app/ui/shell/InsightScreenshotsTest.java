package io.ticketing.app.ui.shell;

import static io.ticketing.app.ui.shell.UiRobot.isShown;
import static io.ticketing.app.ui.shell.UiRobot.onFx;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.insight.client.Grouping;
import io.ticketing.app.settings.Settings;
import java.nio.file.Path;
import java.util.Locale;
import javafx.geometry.Pos;
import javafx.scene.control.ComboBox;
import javafx.scene.input.KeyCode;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.testfx.framework.junit5.Start;

/** Takes screenshots of the diagnostic views: each pane of the Blocking view, the details of a key, and timelines. */
@ExtendWith(UiRobot.class)
@Tag("pictures")
class InsightScreenshotsTest {
    private final UiRobot robot = new UiRobot();

    @TempDir
    private Path folder;

    private Stage stage;
    private ConsoleFixture console;
    private String suffix = "";

    @Start
    void start(Stage shown) {
        stage = shown;
    }

    @AfterEach
    void stop() throws Exception {
        console.close();
    }

    @ParameterizedTest
    @CsvSource({"LIGHT, 1280, 800", "DARK, 1280, 800", "LIGHT, 1024, 700", "DARK, 1024, 700"})
    void aBlockageIsDrawnInEveryView(Settings.Theme theme, int width, int height) throws Exception {
        console = onFx(() -> new ConsoleFixture(stage, folder.resolve("s.json"), theme, width, height));
        suffix = "-" + theme.name().toLowerCase(Locale.ROOT) + "-" + width;
        open("blocking");
        take("blocking-empty");
        console.connectAndAwaitKeys();
        BlockedServer.play(console);
        open("blocking");
        BlockedServer.awaitInBlocking(robot);
        take("blocking");
        robot.clickOn("settlement (10.0.3.1:4000)");
        take("blocking-tree");
        robot.type(KeyCode.DOWN, KeyCode.ENTER);
        await().until(() -> robot.lookup("#queue-chart").query().isVisible());
        take("details");
        showTimelines();
        showOtherParts();
    }

    @ParameterizedTest
    @CsvSource({"LIGHT, 1280, 800", "DARK, 1024, 700"})
    void leasesAreDrawnInThePatternsAndOnTheTimeline(Settings.Theme theme, int width, int height) throws Exception {
        console = onFx(() -> new ConsoleFixture(stage, folder.resolve("s.json"), theme, width, height));
        suffix = "-" + theme.name().toLowerCase(Locale.ROOT) + "-" + width;
        console.connectAndAwaitKeys();
        LeasedServer.play(console);
        open("patterns");
        await().until(() -> isShown(robot, "The lease is too short."));
        take("patterns");
        open("timeline");
        robot.clickOn("#timeline-subject")
                .write("billing:run\n")
                .clickOn("#timeline-zoom-out")
                .clickOn("#timeline-zoom-out");
        take("timeline-overrun");
    }

    private void showTimelines() throws Exception {
        robot.clickOn("#details-timeline")
                .clickOn("#timeline-zoom-out")
                .clickOn("#timeline-zoom-out")
                .clickOn("#timeline-zoom-out");
        take("timeline");
        robot.clickOn("#timeline-waits");
        await().until(() -> robot.lookup("#timeline-lanes").query().isVisible());
        robot.moveTo(robot.point("#timeline-canvas").atPosition(Pos.TOP_RIGHT).atOffset(-40, 33));
        await().until(() ->
                robot.lookup("#timeline-exact").queryLabeled().getText().contains("token "));
        take("timeline-waits");
        robot.clickOn("#timeline-owner")
                .clickOn("#timeline-subject")
                .push(KeyCode.CONTROL, KeyCode.A)
                .write("3\n");
        await().until(() -> !robot.lookup("#timeline-lanes").query().isVisible());
        take("timeline-owner");
    }

    private void showOtherParts() throws Exception {
        open("contention");
        take("contention");
        ComboBox<Grouping> grouping = robot.lookup("#contention-grouping").query();
        robot.interact(() -> grouping.setValue(Grouping.CONNECTION));
        await().until(() -> isShown(robot, "20  checkout (10.0.3.20:4000)"));
        robot.clickOn("#wait-badge");
        await().until(() ->
                robot.lookup("#fairness-verdict").queryLabeled().getText().startsWith("Waiters were served in order"));
        take("waitgraph");
        robot.clickOn("#waits-picture");
        take("waitgraph-picture");
    }

    private void take(String name) throws Exception {
        UiRobot.settle();
        Screenshots.take(name + suffix, console.window);
    }

    private void open(String view) {
        onFx(() -> {
            console.window.open(view);
            return null;
        });
        UiRobot.settle();
    }
}
