package io.ticketing.app.console.views.contention;

import static io.ticketing.app.console.testing.UiRobot.isShown;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.console.testing.LayoutFaults;
import io.ticketing.app.console.testing.Screenshots;
import io.ticketing.app.console.testing.ShownTexts;
import io.ticketing.app.console.testing.TestHistoryDirectory;
import io.ticketing.app.operations.analysis.periods.Period;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.settings.LinkedPlace;
import io.ticketing.app.operations.settings.Settings;
import io.ticketing.app.operations.testing.TestSums;
import io.ticketing.observer.proto.SumsRow;
import io.ticketing.server.TicketingServer;
import io.ticketing.server.loop.Clocks;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a console that has seen nothing itself, on a server whose journal has the sums of two months. */
@Tag("window")
class PeriodsUiTest extends ConsoleTestBase {
    private final TicketingServer server;
    private final Target target;

    PeriodsUiTest(@TempDir Path history) {
        server = new TestHistoryDirectory(history).serve(Clocks.system());
        target = new Target(
                "shop",
                server.addresses().getFirst().address(),
                server.observerAddress().orElseThrow());
    }

    @AfterEach
    void stop() throws Exception {
        try (server) {
            closeConsole();
        }
    }

    /** In the last six steps, the holds of one pattern on one host have taken ever longer, and others have failed. */
    private void addPast(Period period, int steps) {
        IntFunction<SumsRow> slow =
                back -> TestSums.row("", 4_000, back < 6 ? 60 : 1, back < 6 ? 2_400 / (back + 1) : 120);
        server.addToJournal(TestSums.steps(
                period,
                System.currentTimeMillis(),
                steps,
                back -> List.of(
                        TestSums.row("aisle:*", 90_000 + back % 4 * 9_000, 0, 12),
                        TestSums.row("cart:*:items", 20_000, 30, 45),
                        slow.apply(back).toBuilder().setName("manifest:*").build()),
                back -> List.of(
                        TestSums.row("10.0.3.1", 110_000, 30, 20),
                        slow.apply(back).toBuilder().setName("10.0.3.2").build())));
    }

    private void awaitFit(String name) throws IOException {
        Screenshots.take(name, console.window);
        await().untilAsserted(() -> assertThat(LayoutFaults.in(console.window)).isEmpty());
    }

    @Test
    void whatHasGotWorseInAWeekIsOnTopAfterTwoClicks() throws IOException {
        addPast(Period.WEEK, 56);
        addPast(Period.MONTH, 41);
        openConsole(Settings.Theme.LIGHT, 1_024, 700);
        console.connect(target);

        robot.clickOn("#rail-contention").clickOn("#contention-week");

        await().until(() -> robot.textOf("#period-patterns-name").equals("manifest:*"));
        assertThat(ShownTexts.of(console.window)).contains("382, which stands out. was 28");
        awaitFit("period-patterns-light");
        robot.interact(() -> robot.lookup("#period-patterns-chart").query().requestFocus());
        robot.type(KeyCode.LEFT, KeyCode.LEFT);
        assertThat(robot.lookup("#period-patterns-chart").query().getAccessibleText())
                .contains("Failed 60", "Mean hold 1.2 s");

        robot.clickOn("#contention-day");
        await().until(() -> isShown(robot, "No figures for this time range"));

        // A copied link has a moment, and the past has no months.
        int month = (int) Period.MONTH.length().toSeconds();
        robot.interact(() -> console.window.follow(
                target,
                new LinkedPlace("clients", Optional.empty(), "", "", month, Optional.of(Instant.now()), false, false)));
        robot.clickOn("#rail-theme");
        await().until(() -> robot.textOf("#contention-left-out").contains("Only 11 d of the period before"));
        switchLanguage(Settings.Language.GERMAN);
        robot.clickOn("10.0.3.2");
        await().until(() -> robot.textOf("#period-clients-name").equals("10.0.3.2"));
        awaitFit("period-clients-dark");

        robot.clickOn("#period-clients-open");
        await().until(() -> robot.textOf("#client-name").equals("10.0.3.2"));
        assertThat(robot.lookup("#contention-month").queryAs(ToggleButton.class).isSelected())
                .isFalse();
    }
}
