package io.ticketing.app.console.views.overview;

import static io.ticketing.app.console.testing.UiRobot.onFx;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.console.testing.ShownTexts;
import io.ticketing.app.console.testing.TestHistoryDirectory;
import io.ticketing.app.operations.analysis.incidents.IncidentRecord.State;
import io.ticketing.app.operations.analysis.incidents.TestJournal;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.settings.Settings;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.MinuteEntry;
import io.ticketing.server.TicketingServer;
import io.ticketing.server.loop.Clocks;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import javafx.geometry.Bounds;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the long ranges against a real server whose journal reaches further back than its history. */
@Tag("window")
class RangesUiTest extends ConsoleTestBase {
    private final long nowMillis = MinuteFigures.startOf(System.currentTimeMillis());

    private JournalEntry minute(int ago) {
        long start = nowMillis - ago * MinuteFigures.MINUTE_MILLIS;
        return JournalEntry.newBuilder()
                .setId("minute-" + ago)
                .setWrittenMillis(start + MinuteFigures.MINUTE_MILLIS)
                .setMinute(MinuteEntry.newBuilder()
                        .setStartMillis(start)
                        .setServedNanos(TimeUnit.MINUTES.toNanos(1))
                        .setWaiters(ago > 590 && ago <= 601 ? 77 : 0))
                .build();
    }

    @Test
    void aMomentLeadsToTheJournalOrElseBackInTheSameRange() throws Exception {
        try (TicketingServer server = new TestHistoryDirectory(folder.resolve("history")).serve(Clocks.system())) {
            server.addToJournal(IntStream.range(1, 700).mapToObj(this::minute).toList());
            server.addToJournal(new TestJournal(new ClockMapping(0, nowMillis))
                    .watched(-700, -500)
                    .incident("payment:settle", State.ENDED, -600, -591)
                    .release("payment:settle", -591, "worker hung", true)
                    .entries());
            openConsole(Settings.Theme.LIGHT, 1_280, 800);
            console.connect(new Target(
                    "prod-eu",
                    server.addresses().getFirst().address(),
                    server.observerAddress().orElseThrow()));
            console.open("overview");
            robot.clickOn("#overview-range-day");
            robot.awaitText("#overview-legend", "Peaks of the last 24 hours", "↓", "×", "↑");

            Node chart = robot.lookup("#chart-waiting .tile-chart").query();
            Bounds area = onFx(() -> chart.localToScreen(chart.getLayoutBounds()));
            double incidentX = area.getMinX() + 12 + area.getWidth() * 840 / 1_440;
            robot.moveTo(new Point2D(incidentX, area.getMinY() + 4));
            assertThat(robot.textOf("#overview-pointed")).contains("Start of an incident");
            robot.moveTo(new Point2D(incidentX, area.getCenterY()));
            assertThat(robot.textOf("#overview-pointed"))
                    .contains("what is known")
                    .doesNotContain("Start");
            robot.interact(chart::requestFocus);
            robot.push(KeyCode.SHIFT, KeyCode.LEFT)
                    .push(KeyCode.SHIFT, KeyCode.LEFT)
                    .push(KeyCode.SHIFT, KeyCode.LEFT);
            robot.awaitText("#overview-pointed", "Start of an incident: payment:*", "what is known");
            robot.type(KeyCode.ENTER);
            assertThat(ShownTexts.of(robot.lookup("#moment-card").query()))
                    .contains("77")
                    .anyMatch(text -> text.contains("415"))
                    .anyMatch(text -> text.contains("worker hung"));
            robot.clickOn("#moment-card .link");
            robot.awaitText("#past-details", "released payment:settle by force");

            CompletableFuture<Void> lacking = new CompletableFuture<>();
            robot.interact(() -> console.history.goExactlyTo(
                    Instant.now().minusSeconds(1_800), Optional.empty(), () -> lacking.complete(null)));
            await().until(lacking::isDone);
            assertThat(onFx(() -> console.stage.getScene().getRoot())).isSameAs(console.window);

            robot.interact(() -> console.history.goExactlyTo(Instant.now(), Optional.empty(), () -> {}));
            await().until(() -> robot.lookup(".past").tryQuery().isPresent());
            robot.awaitText("#overview-legend", "Peaks of the last 24 hours", "↓", "×");
            robot.clickOn("#overview-range-week");
            robot.interact(console.history::returnToNow);
            await().until(() -> robot.lookup(".past").tryQuery().isEmpty());
            robot.awaitText("#overview-legend", "Peaks of the last 7 days");
            closeConsole();
        }
    }
}
