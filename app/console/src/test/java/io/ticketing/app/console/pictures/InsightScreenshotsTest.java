package io.ticketing.app.console.pictures;

import static io.ticketing.app.console.testing.UiRobot.isShown;
import static io.ticketing.app.console.testing.UiRobot.onFx;
import static io.ticketing.app.operations.testing.Observed.SECOND;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.testing.BlockedServer;
import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.console.testing.LeasedServer;
import io.ticketing.app.console.testing.Screenshots;
import io.ticketing.app.operations.settings.Settings;
import io.ticketing.app.operations.testing.EventScript;
import io.ticketing.observer.Signal;
import io.ticketing.protocol.MatrixRow;
import java.util.Locale;
import javafx.scene.Node;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Takes screenshots of the diagnostic views: each tab of the Contention view, the details of a key, and timelines. */
@Tag("pictures")
class InsightScreenshotsTest extends ConsoleTestBase {

    private String suffix = "";

    @ParameterizedTest
    @CsvSource({"LIGHT, 1280, 800", "DARK, 1280, 800", "LIGHT, 1024, 700", "DARK, 1024, 700"})
    void aBlockageIsDrawnInEveryView(Settings.Theme theme, int width, int height) throws Exception {
        openConsole(theme, width, height);
        suffix = "-" + theme.name().toLowerCase(Locale.ROOT) + "-" + width;
        console.open("blockers");
        take("blocking-empty");
        console.connect();
        BlockedServer.play(console);
        console.open("blockers");
        BlockedServer.awaitInBlocking(robot);
        take("blocking");
        robot.clickOn("settlement (10.0.3.1:4000)");
        take("blocking-tree");
        robot.type(KeyCode.DOWN, KeyCode.ENTER);
        await().until(() -> robot.isVisible("#queue-chart"));
        take("details");
        showTimelines();
        showOtherParts();
    }

    @ParameterizedTest
    @CsvSource({"LIGHT, 1280, 800", "DARK, 1024, 700"})
    void leasesAreDrawnInThePatternsAndOnTheTimeline(Settings.Theme theme, int width, int height) throws Exception {
        openConsole(theme, width, height);
        suffix = "-" + theme.name().toLowerCase(Locale.ROOT) + "-" + width;
        console.connect();
        LeasedServer.play(console);
        console.open("patterns");

        await().until(() -> isShown(robot, "The lease is too short."));
        take("patterns");
        console.open("timeline");
        robot.clickOn("#timeline-subject")
                .write("billing:run\n")
                .clickOn("#timeline-zoom-out")
                .clickOn("#timeline-zoom-out");
        take("timeline-overrun");
        robot.clickOn("#timeline-client")
                .clickOn("#timeline-subject")
                .push(KeyCode.CONTROL, KeyCode.A)
                .write("10.0.3.4\n");
        take("timeline-many-keys");
    }

    @Test
    void shortHoldsTimeoutsAndMissedEventsAreDrawnOnTheTimeline() throws Exception {
        openConsole(Settings.Theme.LIGHT, 1280, 800);
        console.connect();
        EventScript script = new EventScript(System.nanoTime() - 45 * SECOND);
        for (int token = 1; token <= 3_000; token++) {
            int client = 1 + token % 3;
            script.queued(client, "counter")
                    .after(SECOND / 500)
                    .handed(MatrixRow.R1, client, token, token - 1, 2, "counter");
            script.after(SECOND / 250).released(MatrixRow.R1, client, token, 4, "counter");
        }
        console.network.send(new Signal.Events(script.take(), 0));
        script.after(8 * SECOND)
                .granted(4, 4_000, "counter")
                .after(SECOND)
                .queued(1, "counter")
                .queued(2, "counter");
        script.after(5 * SECOND).timedOut(1, 5_000, "counter").after(4 * SECOND).from("10.9.9.9:1");
        script.released(MatrixRow.R1, 4, 4_000, 10_000, "counter")
                .handed(MatrixRow.R1, 2, 4_001, 4_000, 9_000, "counter");
        console.network.send(new Signal.Events(script.take(), 2_417));
        console.open("timeline");
        robot.clickOn("#timeline-subject").push(KeyCode.CONTROL, KeyCode.A).write("counter\n");
        robot.clickOn("#timeline-canvas");
        await().until(() -> {
            robot.push(KeyCode.SHIFT, KeyCode.RIGHT);
            return robot.textOf("#timeline-facts").contains("Token 4001");
        });
        take("timeline-dense");
    }

    private void showTimelines() throws Exception {
        robot.clickOn("#details-timeline")
                .clickOn("#timeline-zoom-out")
                .clickOn("#timeline-zoom-out")
                .clickOn("#timeline-zoom-out");
        take("timeline");
        await().until(() -> robot.isVisible("#timeline-lanes"));
        Node canvas = robot.lookup("#timeline-canvas").query();
        robot.moveTo(onFx(() -> canvas.localToScreen(canvas.getLayoutBounds().getMaxX() - 130, 36)));
        await().until(() -> robot.textOf("#timeline-facts").contains("Token "));
        take("timeline-waits");
        robot.clickOn("#timeline-client")
                .clickOn("#timeline-subject")
                .push(KeyCode.CONTROL, KeyCode.A)
                .write("3\n");
        await().until(() -> !robot.isVisible("#timeline-lanes"));
        take("timeline-owner");
        robot.push(KeyCode.CONTROL, KeyCode.A).write("99\n");
        await().until(() -> isShown(robot, "No holds or waits"));
        take("timeline-empty");
        robot.clickOn("#timeline-suggestion-0");
        await().until(() -> robot.isVisible("#timeline-lanes"));
    }

    private void showOtherParts() throws Exception {
        console.open("patterns");
        await().until(() -> robot.isVisible("#contention-table"));
        take("contention-patterns");
        console.open("clients");
        await().until(() -> robot.isVisible("#client-finding"));
        take("contention-clients");
    }

    private void take(String name) throws Exception {
        Screenshots.take(name + suffix, console.window);
    }
}
