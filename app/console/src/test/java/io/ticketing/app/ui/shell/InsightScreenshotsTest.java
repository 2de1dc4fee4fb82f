package io.ticketing.app.ui.shell;

import static io.ticketing.app.ui.shell.UiRobot.isShown;
import static io.ticketing.app.ui.shell.UiRobot.onFx;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.settings.Settings.Theme;
import io.ticketing.protocol.Key;
import java.nio.file.Path;
import java.util.Locale;
import javafx.geometry.Pos;
import javafx.stage.Stage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;
import org.testfx.util.WaitForAsyncUtils;

/** Pictures of the views that say why, and the way through them: each row, link and bar leads on. */
@ExtendWith(UiRobot.class)
@Tag("pictures")
class InsightScreenshotsTest {
    private final UiRobot robot = new UiRobot();

    @TempDir
    private Path folder;

    private Stage stage;

    @Start
    void start(Stage shown) {
        stage = shown;
    }

    @ParameterizedTest
    @CsvSource({"LIGHT, 1240, 760", "DARK, 1240, 760", "LIGHT, 1000, 640"})
    void whatHurtsLeadsToItsKey(Theme theme, double width, double height) throws Exception {
        ConsoleFixture console = onFx(() -> new ConsoleFixture(stage, folder.resolve("s.json"), theme, width, height));
        String suffix = theme.name().toLowerCase(Locale.ROOT) + "-" + (int) width;
        try {
            open(console, "contention");
            Screenshots.take("contention-empty-" + suffix, console.window);
            console.connectAndAwaitKeys();
            new BusyServer(console.network, System.nanoTime()).tell();
            open(console, "contention");
            await().until(() -> isShown(robot, "stock:A"));
            // So many wait for it: a part of the figures is no picture for the manual.
            await().until(() -> isShown(robot, "3"));
            Screenshots.take("contention-" + suffix, console.window);
            robot.clickOn("#contention-connection");
            await().until(() -> isShown(robot, "4  10.0.3.4:4000"));
            Screenshots.take("contention-who-" + suffix, console.window);
            robot.clickOn("#contention-key");
            await().until(() -> isShown(robot, "stock:A"));
            seeTheWaitGraph(console, robot, suffix);
            seeTheTimeLines(console, robot, suffix);
            open(console, "contention");
            robot.clickOn("stock:A");
            await().until(() -> Key.of("stock:A")
                    .equals(onFx(
                            () -> console.window.keys().selectedKeyProperty().get())));
            assertThat(isShown(robot, "Which keys hurt, and whom?")).isFalse();
        } finally {
            console.close();
        }
    }

    private static void seeTheWaitGraph(ConsoleFixture console, FxRobot robot, String suffix) throws Exception {
        // Before that it may say something longer, and its middle is elsewhere.
        await().until(() ->
                "Deadlock".equals(robot.lookup("#wait-badge").queryLabeled().getText()));
        robot.clickOn("#wait-badge");
        await().until(() -> isShown(robot, "Deadlock"));
        await().until(() -> isShown(robot, "10.0.3.7:4000, 2 owners"));
        await().untilAsserted(() -> assertThat(
                        robot.lookup("#fairness-verdict").queryLabeled().getText())
                .startsWith("No: 1 of "));
        Screenshots.take("waitgraph-" + suffix, console.window);
        robot.clickOn("#waits-picture");
        Screenshots.take("waitgraph-picture-" + suffix, console.window);
    }

    private static void seeTheTimeLines(ConsoleFixture console, FxRobot robot, String suffix) throws Exception {
        open(console, "timeline");
        Screenshots.take("timeline-empty-" + suffix, console.window);
        robot.clickOn("#timeline-subject").write("stock:A\n");
        robot.clickOn("#timeline-zoom-out");
        robot.moveTo(robot.point("#timeline-canvas").atPosition(Pos.TOP_RIGHT).atOffset(-40, 33));
        await().until(() ->
                robot.lookup("#timeline-exact").queryLabeled().getText().contains("token "));
        Screenshots.take("timeline-" + suffix, console.window);
        robot.clickOn("#timeline-owner")
                .clickOn("#timeline-subject")
                .eraseText(7)
                .write("41\n");
        robot.clickOn("#timeline-follow").clickOn("#timeline-zoom-out").clickOn("#timeline-zoom-out");
        WaitForAsyncUtils.waitForFxEvents(20);
        Screenshots.take("timeline-owner-" + suffix, console.window);
    }

    private static void open(ConsoleFixture console, String feature) throws Exception {
        onFx(() -> {
            console.window.open(feature);
            return null;
        });
        WaitForAsyncUtils.waitForFxEvents(20);
    }
}
