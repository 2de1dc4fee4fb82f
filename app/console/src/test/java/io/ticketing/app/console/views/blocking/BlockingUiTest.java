package io.ticketing.app.console.views.blocking;

import static io.ticketing.app.console.testing.UiRobot.isShown;
import static io.ticketing.app.console.testing.UiRobot.onFx;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.testing.BlockedServer;
import io.ticketing.app.console.testing.ConsoleFixture;
import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.console.testing.UiRobot;
import io.ticketing.app.operations.settings.Settings;
import io.ticketing.client.ReleaseRequest;
import io.ticketing.observer.Signal;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that each pane of the Blocking view navigates to its details. */
@Tag("window")
class BlockingUiTest extends ConsoleTestBase {

    @BeforeEach
    void connect() {
        openConsole(Settings.Theme.LIGHT, 1_280, 800);
        console.connectAndAwaitKeys();
        BlockedServer.play(console);
        open("blocking");
        BlockedServer.awaitInBlocking(robot);
    }

    @Test
    void aHolderLeadsThroughItsTreeToTheDetailsOfAKeyAndOnToItsTimeline() {
        robot.clickOn("settlement (10.0.3.1:4000)");
        await().until(() -> isShown(robot, "payments@example.org"));
        robot.type(KeyCode.DOWN, KeyCode.ENTER);
        assertThat(selectedKey()).isEqualTo(BlockedServer.HOT);
        await().untilAsserted(() -> assertThat(
                        robot.lookup("#queue-trend").queryLabeled().getText())
                .matches("200 waiting, .* at [\\d:]{8}.*"));
        assertThat(robot.lookup("× 5").queryAllAs(Node.class))
                .filteredOn(Label.class::isInstance)
                .hasSize(40);
        robot.clickOn("#details-timeline");
        assertThat(robot.lookup("#timeline-subject").queryTextInputControl().getText())
                .isEqualTo(BlockedServer.HOT);
    }

    @Test
    void theHeatMapThePictureAndTheCycleCanBeClicked() {
        open("waitgraph");
        robot.clickOn("#waits-picture");
        clickAt("#wait-picture", 300, 18);
        await().until(() -> selectedKey().startsWith("stock:"));
        open("blocking");
        robot.clickOn("#blocking-blockers");
        clickAt("#heat-canvas", 30, 28);
        await().until(() -> selectedKey().equals("ledger:eu"));
        open("contention");
        robot.clickOn(".cycle-key");
        assertThat(selectedKey()).startsWith("stock:");
        open("blocking");
        robot.clickOn("#cycle-release");
        assertThat(console.network.releases).isEmpty();
        robot.clickOn(".armed");
        await().untilAsserted(() -> assertThat(console.network.releases)
                .containsExactly(new ReleaseRequest(KeySet.of(Key.of("stock:A")), 5_004)));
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
    void aServerThatIsNotSeenIsNotCalledCalm() {
        console.network.snapshot();
        await().until(() -> isShown(robot, "No blocked clients"));

        console.network.send(
                new Signal.Lost(ConsoleFixture.TARGET.observer(), Problem.verbatim("Gone."), System.nanoTime()));

        await().until(() -> isShown(robot, "No current data"));
    }

    @Test
    void theTimelineOpensOnTheWorstKeyIfNoneWasChosen() {
        robot.clickOn("#rail-timeline");

        assertThat(robot.lookup("#timeline-subject").queryTextInputControl().getText())
                .isEqualTo(BlockedServer.HOT);
    }

    private void clickAt(String query, double x, double y) {
        UiRobot.settle();
        robot.clickOn(onFx(() -> robot.lookup(query).query().localToScreen(x, y)));
    }

    private String selectedKey() {
        return onFx(
                () -> String.valueOf(console.window.keys().selectedKeyProperty().get()));
    }

    private void open(String view) {
        onFx(() -> {
            console.window.open(view);
            return null;
        });
        UiRobot.settle();
    }
}
