package io.ticketing.app.console.pictures;

import static io.ticketing.app.operations.testing.Observed.SECOND;
import static io.ticketing.app.operations.testing.Observed.expired;
import static io.ticketing.app.operations.testing.Observed.granted;
import static io.ticketing.app.operations.testing.Observed.held;
import static io.ticketing.app.operations.testing.Observed.waiter;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.console.testing.Screenshots;
import io.ticketing.app.operations.connection.Safeguards;
import io.ticketing.app.operations.settings.Settings.Theme;
import io.ticketing.client.AcquireOutcome;
import io.ticketing.observer.Signal;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.Locale;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Takes a screenshot of every view, light and dark, small and large, and saves it in target/screenshots.
 * {@code docs/update-images} copies the manual's pictures from there.
 */
@Tag("pictures")
class ScreenshotsTest extends ConsoleTestBase {

    @ParameterizedTest
    @CsvSource({"LIGHT, 1240, 760", "DARK, 1240, 760", "LIGHT, 1000, 640"})
    void everyViewDraws(Theme theme, double width, double height) throws Exception {
        openConsole(theme, width, height);
        String suffix = theme.name().toLowerCase(Locale.ROOT) + "-" + (int) width;

        console.open("connect");
        take("connect-" + suffix);
        fill();
        take("keys-" + suffix);
        console.open("events");
        take("events-" + suffix);
        console.open("actions");
        robot.clickOn("#actions-acquire").write("mine:1").clickOn("#acquire-button");
        take("requests-" + suffix);
        console.open("rows");
        robot.clickOn("#row-A1");
        take("rows-" + suffix);
        robot.clickOn("#learn-show").clickOn("Expiry is not FIFO").clickOn("#story-restart");
        for (int i = 0; i < 3; i++) {
            robot.clickOn("#story-step");
        }
        take("scenario-" + suffix);

        console.open("keys");
        robot.push(KeyCode.CONTROL, KeyCode.K);
        await().until(() -> robot.lookup("#palette-typed").tryQuery().isPresent());
        robot.write("order");
        Screenshots.take("palette-" + suffix, robot.lookup("#palette-found").query());
        robot.type(KeyCode.ESCAPE);
        robot.clickOn("order:2026-1042").type(KeyCode.F);
        await().until(() -> robot.lookup("#force-release").tryQuery().isPresent());
        Screenshots.take(
                "force-release-" + suffix, robot.lookup("#force-release-dialog").query());
        robot.type(KeyCode.ESCAPE);
        console.open("actions");
        await().until(() ->
                !robot.lookup("#actions-table").queryTableView().getItems().isEmpty());
        take("audit-" + suffix);
        console.open("keys");
        console.network.send(new Signal.Silent(System.nanoTime()));
        await().until(() -> robot.isDisabled("#action-force"));
        take("keys-stale-" + suffix);
        production(suffix);
    }

    private void production(String suffix) throws Exception {
        int asked = console.network.subscriptions.size();
        console.connect(new Safeguards(true, false));
        await().until(() -> console.network.subscriptions.size() > asked);
        await().until(() -> robot.isVisible("#safeguards-production"));
        console.network.snapshot(held("order:2026-1042", 5_012, System.nanoTime() + 17 * SECOND));
        await().until(() -> !robot.isDisabled("#action-force"));
        // Only focus the table, because the key is already selected and a click could hit a row that sorting has just
        // moved.
        robot.interact(() -> robot.lookup(".keys-table").query().requestFocus());
        robot.type(KeyCode.F);
        await().until(() -> robot.lookup("#force-release").tryQuery().isPresent());
        take("production-" + suffix);
        Screenshots.take(
                "force-release-production-" + suffix,
                robot.lookup("#force-release-dialog").query());
    }

    private void fill() throws Exception {
        long now = System.nanoTime();
        console.network.acquireOutcome = new AcquireOutcome.Granted(5_014);
        console.connect();
        console.network.snapshot(
                held(
                        "order:2026-1042",
                        5_012,
                        now + 17 * SECOND,
                        List.of(waiter(8, now - 2 * SECOND), waiter(9, now - SECOND), waiter(10, now))),
                held("order:2026-1043", 5_010, now + 2 * SECOND),
                held("stock:A", 5_013, now + 28 * SECOND, List.of(waiter(11, now - 9 * SECOND))),
                expired(held("job:nightly", 4_711, now - SECOND)),
                held("주문-1042", 5_001, now + 11 * SECOND),
                held("tab\there\u202E", 4_998, now + 22 * SECOND),
                held("payment:77", 5_011, now + 25 * SECOND));
        console.network.script(
                granted(1, "order:2026-1042", 5_012), granted(2, "stock:A", 5_013), granted(3, "payment:77", 5_011));
        console.network.sendStatistics(13, 1_204);
        robot.interact(() -> console.window.keys().selectedKeyProperty().set(Key.of("order:2026-1042")));
    }

    private void take(String name) throws Exception {
        Screenshots.take(name, console.window);
    }
}
