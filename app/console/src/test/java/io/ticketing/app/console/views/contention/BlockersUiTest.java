package io.ticketing.app.console.views.contention;

import static io.ticketing.app.console.testing.UiRobot.isShown;
import static io.ticketing.app.console.testing.UiRobot.onFx;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.kit.View;
import io.ticketing.app.console.testing.BlockedServer;
import io.ticketing.app.console.testing.ConsoleFixture;
import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.console.testing.ShownTexts;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.output.export.Exportable;
import io.ticketing.app.operations.output.export.ExportedText;
import io.ticketing.app.operations.settings.Settings;
import io.ticketing.client.ReleaseRequest;
import io.ticketing.observer.Signal;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import java.util.List;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.Region;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.kordamp.ikonli.javafx.FontIcon;

/** Tests that each part of the tab Blockers leads to its details. */
@Tag("window")
class BlockersUiTest extends ConsoleTestBase {

    @BeforeEach
    void connect() {
        openConsole(Settings.Theme.LIGHT, 1_280, 800);
        console.connect();
        BlockedServer.play(console);
        console.open("contention");
        BlockedServer.awaitInBlocking(robot);
    }

    @Test
    void aHolderLeadsThroughItsTreeToTheDetailsOfAKeyAndOnToItsTimeline() {
        robot.clickOn("settlement (10.0.3.1:4000)");
        await().until(() -> isShown(robot, "payments@example.org"));
        robot.type(KeyCode.DOWN, KeyCode.ENTER);
        assertThat(selectedKey()).isEqualTo(BlockedServer.HOT);
        await().untilAsserted(() -> assertThat(robot.textOf("#queue-trend")).matches("Queue, .* at [\\d:]{8}.*"));
        assertThat(robot.textsOf("#queue")).contains("50", "and 150 more");
        robot.clickOn("#details-timeline");
        assertThat(robot.textOf("#timeline-subject")).isEqualTo(BlockedServer.HOT);
    }

    @Test
    void theHeatMapTheChainAndTheCycleCanBeClicked() {
        robot.clickAt("#heat-canvas", 30, 28);
        await().until(() -> selectedKey().equals("ledger:eu"));

        console.open("contention");
        robot.clickOn("settlement (10.0.3.1:4000)");
        await().until(() -> onFx(() -> console.window
                        .lookup("#chain-picture")
                        .getLayoutBounds()
                        .getWidth())
                > 0);
        robot.interact(() -> ((ScrollPane) console.window.lookup("#blocker-details")).setVvalue(1));
        robot.clickAt("#chain-picture", 330, 18);
        await().until(() -> selectedKey().equals(BlockedServer.HOT));

        console.open("contention");
        robot.clickOn(".cycle-key");
        assertThat(selectedKey()).startsWith("stock:");
    }

    @Test
    void aDeadlockHasTheColourOfItsFindingAndOffersTheNewestGrantAsThatDoes() {
        await().until(() -> onFx(() -> console.window.lookup(".cycle-card:deadlock:warning") != null));

        Region card = robot.lookup(".cycle-card").query();
        FontIcon warning = robot.lookup("#blockers-table .finding-warning").query();
        assertThat(onFx(() -> card.getBorder().getStrokes().getFirst().getTopStroke()))
                .isEqualTo(onFx(warning::getIconColor));

        assertThat(robot.textOf(".cycle-end")).contains("The lease of stock:A", "A force release of stock:B");

        robot.clickOn("#cycle-release");
        assertThat(console.network.releases).isEmpty();
        robot.clickOn(".armed");
        await().untilAsserted(() -> assertThat(console.network.releases)
                .containsExactly(new ReleaseRequest(KeySet.of(Key.of("stock:B")), 5_005)));
    }

    @Test
    void theReleaseButtonOfAHolderOffersItsKeys() {
        robot.clickOn("settlement (10.0.3.1:4000)");
        await().until(() -> isShown(robot, "Force release its keys…"));

        robot.clickOn("#blocker-release");
        assertThat(console.network.releases).isEmpty();
        robot.clickOn(".armed");

        await().untilAsserted(() -> assertThat(console.network.releases)
                .extracting(ReleaseRequest::keys)
                .containsExactly(KeySet.of(Key.of(BlockedServer.HOT))));
    }

    @Test
    void theDetailsOfABlockerBeginWithItsFindingAndLeadToItsRowInClients() {
        robot.clickOn("settlement (10.0.3.1:4000)");
        await().until(() -> onFx(() -> ShownTexts.of(console.window.lookup("#blocker-finding")))
                .contains("Hanging holder"));

        robot.clickOn("#blocker-client");

        await().until(() -> onFx(() -> ShownTexts.of(console.window.lookup("#client-finding")))
                .contains("Hanging holder"));
        assertThat(robot.textOf("#client-name")).isEqualTo("settlement (10.0.3.1)");
        robot.clickOn("#client-back");
        await().until(() -> onFx(() -> ShownTexts.of(console.window.lookup("#clients-table")))
                .contains("Hanging holder"));
    }

    @Test
    void eachTabHasItsExportsAndOpensByItsName() {
        List<Exportable> all = onFx(() -> ((View) console.window.lookup(".contention-view"))
                .exports(() -> new ClockMapping(System.nanoTime(), 0)));

        assertThat(all)
                .extracting(Exportable::id)
                .containsExactly(
                        "blockers",
                        "heat-map",
                        "waits-chart",
                        "waits",
                        "overtaken",
                        "by-pattern",
                        "patterns",
                        "contention",
                        "contention-chart",
                        "by-client");
        // The heat map is computed after the table has its rows.
        all.stream()
                .filter(one -> !one.id().equals("overtaken"))
                .forEach(one -> await().untilAsserted(() ->
                        assertThat(onFx(() -> contentOf(one))).as(one.id()).hasSizeGreaterThan(4)));

        for (String tab : List.of("patterns", "blockers", "clients")) {
            console.open("keys");
            console.open(tab);
            assertThat(onFx(() -> ((ToggleButton) console.window.lookup("#contention-" + tab)).isSelected()))
                    .as(tab)
                    .isTrue();
        }

        console.open("keys");
        robot.push(KeyCode.CONTROL, KeyCode.K).write("show blockers");
        await().until(() -> isShown(robot, "Show Blockers (in Contention)"));
        robot.type(KeyCode.ENTER);
        await().until(() -> isShown(robot, "Queue order"));
    }

    private static List<?> contentOf(Exportable export) {
        return switch (export) {
            case Exportable.Table table -> ExportedText.csv(table.now().get().sheet());
            case Exportable.Chart chart -> chart.drawing().get().elements();
        };
    }

    @Test
    void aServerThatIsNotSeenIsNotCalledCalm() {
        console.network.snapshot();
        await().until(() -> isShown(robot, "No blockers"));

        console.network.send(
                new Signal.Lost(ConsoleFixture.TARGET.observer(), Problem.verbatim("Gone."), System.nanoTime()));

        await().until(() -> isShown(robot, "No current data"));
    }

    @Test
    void theTimelineOpensOnTheWorstKeyIfNoneWasChosen() {
        robot.clickOn("#rail-timeline");

        assertThat(robot.textOf("#timeline-subject")).isEqualTo(BlockedServer.HOT);
    }

    private String selectedKey() {
        return onFx(
                () -> String.valueOf(console.window.keys().selectedKeyProperty().get()));
    }
}
